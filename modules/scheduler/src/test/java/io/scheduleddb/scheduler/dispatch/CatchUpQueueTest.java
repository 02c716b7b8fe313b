package io.scheduleddb.scheduler.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.testkit.simulation.SchedulerFactory.Limits;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class CatchUpQueueTest {
  private static final Instant T = Instant.parse("2026-06-01T12:00:00Z");

  /// Ten starts per second, with at most four calls in flight and two per host.
  private final CatchUpQueue catchUp =
      new CatchUpQueue(
          TestSchedulers.options(new Limits("n1", Duration.ofSeconds(10), 8, 4, 1_000, 10)));

  private static SlotEntry entry(int number) {
    return new SlotEntry(1, T, number, T, 1);
  }

  private void park(String host, int... numbers) {
    for (int number : numbers) {
      catchUp.park(entry(number), host, NamespaceName.DEFAULT, true);
    }
  }

  private List<Long> polled(Instant from, Duration span, boolean end) {
    List<Long> polled = new ArrayList<>();
    for (Instant now = from; now.isBefore(from.plus(span)); now = now.plusMillis(1)) {
      SlotEntry entry = catchUp.poll(now);
      if (entry != null) {
        polled.add(entry.job());
        if (end) {
          catchUp.ended(entry);
        }
      }
    }
    return polled;
  }

  @Test
  void neverExceedsTheRateEvenAfterBeingIdle() {
    for (int i = 0; i < 100; i++) {
      park("a", i);
    }
    assertEquals(11, polled(T, Duration.ofMillis(1_001), true).size());
    assertEquals(11, polled(T.plusSeconds(600), Duration.ofMillis(1_001), true).size());
    assertEquals(78, catchUp.waiting());
  }

  @Test
  void theRateAppliesOnlyToTheBacklog() {
    park("a", 1, 2);
    for (int i = 10; i < 60; i++) {
      catchUp.park(entry(i), "b", NamespaceName.DEFAULT, false);
    }
    assertEquals(List.of(1L, 10L), polled(T, Duration.ofMillis(3), true));
    assertEquals(2L, polled(T.plusMillis(100), Duration.ofMillis(1), true).getFirst());
    assertEquals(49, polled(T.plusMillis(101), Duration.ofMillis(60), true).size());
  }

  @Test
  void reportsWhenToPollAgain() {
    park("a", 1, 2);
    assertTrue(catchUp.isDue(T));
    Objects.requireNonNull(catchUp.poll(T));
    assertFalse(catchUp.isDue(T));
    Instant next = Objects.requireNonNull(catchUp.next(T));
    assertEquals(T.plusMillis(100), next);
    assertTrue(catchUp.isDue(next));
    catchUp.poll(next);
    assertNull(catchUp.next(next), "nobody waits");
  }

  @Test
  void aClockThatGoesBackNeitherFloodsNorStops() {
    park("a", 1, 2);
    catchUp.poll(T);
    assertFalse(catchUp.isDue(T.minusSeconds(3_600)));
    assertTrue(catchUp.isDue(T.minusSeconds(3_600).plusMillis(100)));
  }

  @Test
  void hostsTakeTurnsAndASlowHostDelaysOnlyItself() {
    park("slow", 1, 2, 3, 4);
    park("quick", 11, 12, 13);
    // Two calls to the slow host stay in flight.
    List<Long> polled = polled(T, Duration.ofSeconds(1), false);
    assertEquals(List.of(1L, 11L, 2L, 12L), polled);
    catchUp.ended(entry(11));
    assertEquals(List.of(13L), polled(T.plusSeconds(2), Duration.ofSeconds(1), false));
    catchUp.ended(entry(1));
    assertEquals(List.of(3L), polled(T.plusSeconds(4), Duration.ofSeconds(1), false));
  }

  @Test
  void aSettledEntryNeitherWaitsNorCounts() {
    park("a", 1, 2, 3);
    park("b", 4, 5);
    polled(T, Duration.ofSeconds(1), false);
    assertEquals(1, catchUp.waiting());
    catchUp.settled(entry(3));
    catchUp.settled(entry(1));
    assertEquals(0, catchUp.waiting());
    assertFalse(catchUp.isAdmitted(entry(1)));
    assertTrue(catchUp.isAdmitted(entry(2)));
    park("a", 6);
    assertEquals(List.of(6L), polled(T.plusSeconds(2), Duration.ofSeconds(1), false));
  }

  @Test
  void aCallEndingFromAnEarlierEpochDoesNotRemoveAWaitingEntry() {
    park("a", 1);
    catchUp.poll(T);
    catchUp.clear();
    park("a", 1);
    catchUp.ended(entry(1));
    assertEquals(List.of(1L), polled(T.plusSeconds(2), Duration.ofSeconds(1), false));
  }

  @Test
  void namespacesTakeTurnsOnTheSameHost() {
    park("a", 1, 2, 3);
    catchUp.park(entry(11), "a", new NamespaceName("other"), true);
    assertEquals(List.of(1L, 11L, 2L, 3L), polled(T, Duration.ofSeconds(1), true));
  }

  @Test
  void suspendedEntriesBlockOnlyTheirOwnLane() {
    park("a", 1, 2, 3);
    assertEquals(List.of(1L, 2L), polled(T, Duration.ofSeconds(1), false));
    catchUp.suspend(entry(1));
    catchUp.suspend(entry(2));
    catchUp.park(entry(11), "a", new NamespaceName("other"), true);
    assertEquals(List.of(11L), polled(T.plusSeconds(2), Duration.ofSeconds(1), true));

    catchUp.started(entry(1));
    catchUp.started(entry(2));
    assertEquals(List.of(), polled(T.plusSeconds(4), Duration.ofSeconds(1), true));
    catchUp.ended(entry(1));
    assertEquals(List.of(3L), polled(T.plusSeconds(6), Duration.ofSeconds(1), true));
  }
}
