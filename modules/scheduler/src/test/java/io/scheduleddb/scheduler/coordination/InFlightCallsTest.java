package io.scheduleddb.scheduler.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.SlotCommand;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightCallsTest {
  private static final JobId JOB = new JobId("a");
  private static final Instant DUE = Instant.parse("2030-01-01T00:00:00Z");
  private static final SlotEntry ENTRY = new SlotEntry(7, DUE, 1, DUE, 1);

  private final InFlightCalls calls = new InFlightCalls();

  @Test
  void aWithheldCallIsNotInFlight() {
    calls.start(ENTRY, JOB);

    assertTrue(calls.withheld(ENTRY));

    assertFalse(calls.isInFlight(JOB, DUE));
    assertEquals(List.of(), calls.bySlot());
  }

  @Test
  void aLostCallStaysInFlightIfItsRepetitionIsWithheld() {
    calls.start(ENTRY, JOB);
    assertTrue(calls.lost(ENTRY, DUE));
    assertEquals(List.of(DUE), calls.dues(JOB));
    calls.start(ENTRY, JOB);
    assertEquals(List.of(DUE), calls.dues(JOB));

    assertTrue(calls.withheld(ENTRY));

    assertTrue(calls.isInFlight(JOB, DUE));
    assertEquals(List.of(new SlotCommand.InFlight(7, DUE)), calls.bySlot());
    assertEquals(DUE, calls.startedUntil());
    assertEquals(DUE, calls.lostAt(ENTRY));
  }
}
