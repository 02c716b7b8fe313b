package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.store.StatisticsRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which periods have a backlog, and which have a gap.
final class BacklogHistoryTest {
  private final BacklogHistory history = new BacklogHistory();

  private static Instant minute(int number) {
    return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(60L * number);
  }

  private List<Integer> minutes(String queue, int... numbers) {
    return IntStream.of(numbers)
        .mapToObj(each -> history.highest(queue, StatisticsRange.HOUR, minute(each)).orElse(-1))
        .toList();
  }

  @Test
  void aPeriodHasItsHighestSampleAndIsEmptyOnlyIfThatIsKnown() {
    history.add(minute(0), Map.of(), true);
    history.add(minute(1), Map.of("q", 9), true);
    history.add(minute(1), Map.of("q", 4), true);
    history.add(minute(2), Map.of(), false);
    history.add(minute(3), Map.of(), true);
    assertEquals(List.of(-1, 0, 9, -1, 0, -1), minutes("q", -1, 0, 1, 2, 3, 61));
    assertEquals(OptionalInt.of(9), history.highest("q", StatisticsRange.DAY, minute(0)));
  }

  @Test
  @Tag("extended")
  void aForgottenQueueHasAGap() {
    IntStream.range(0, 600).forEach(i -> history.add(minute(i / 100), Map.of("q" + i, 1), true));
    assertEquals(List.of(-1), minutes("q0", 0));
    assertEquals(List.of(1), minutes("q599", 5));
  }

  @Test
  void aNamespaceWithManyQueuesDisplacesOnlyItsOwn() {
    history.add(minute(0), Map.of("small/q", 7), true);
    IntStream.range(0, 600).forEach(i -> history.add(minute(1), Map.of("large/q" + i, 1), false));
    assertEquals(List.of(7), minutes("small/q", 0));
  }
}
