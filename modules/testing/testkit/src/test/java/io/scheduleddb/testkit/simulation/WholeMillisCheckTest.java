package io.scheduleddb.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.SlotCommand;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class WholeMillisCheckTest {
  private static final Instant WHOLE = Instant.parse("2026-06-01T12:00:00.001Z");

  private static Command releasing(Instant until) {
    return new SlotCommand.RelinquishGrants(1, List.of(new SlotCommand.InFlight(7, until)));
  }

  @Test
  void rejectsSubMillisecondTimesAtAnyDepth() {
    WholeMillisCheck.check(releasing(WHOLE));
    assertThrows(
        RuntimeException.class, () -> WholeMillisCheck.check(releasing(WHOLE.plusNanos(1))));
  }
}
