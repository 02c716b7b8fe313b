package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs a minute of arrivals against a log that takes 4 ms to commit an entry.
final class GroupCommitTest {
  private static final long MILLI = 1_000_000;
  private static final long MINUTE = 60_000 * MILLI;
  private static final long COMMIT = 4 * MILLI;

  private final Random random = new Random(1);
  private final PriorityQueue<Long> arrivals = new PriorityQueue<>();
  private final GroupCommit grouping = new GroupCommit(0);
  private int entries;
  private int commands;
  private long waitedNanos;

  @Test
  void aLoneCallerNeverWaits() {
    runCallers(1);
    assertEquals(0, waitedNanos);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 4, 16, 64})
  void callersThatWaitForTheirResponsesLoseLessThanOnePercent(int callers) {
    runCallers(callers);
    assertTrue(waitedNanos < MINUTE / 100, waitedNanos / MILLI + " ms");
  }

  @Test
  void aHundredRandomArrivalsPerSecondShareEntries() {
    runArrivals(() -> (long) (random.nextExponential() * 10 * MILLI));
    assertTrue(entries < 0.55 * commands, entries + " entries for " + commands);
  }

  @Test
  void aHundredNearlyEvenArrivalsPerSecondShareEntries() {
    runArrivals(() -> random.nextInt(100) == 0 ? 2 * MILLI : 10 * MILLI);
    assertTrue(entries < 0.55 * commands, entries + " entries for " + commands);
  }

  @Test
  void twentyRandomArrivalsPerSecondRarelyWait() {
    runArrivals(() -> (long) (random.nextExponential() * 50 * MILLI));
    assertTrue(waitedNanos / commands < MILLI, waitedNanos / commands + " ns per command");
  }

  @Test
  void noEntryWaitsAfterALargeOne() {
    grouping.started(0, 1, 100);
    assertEquals(GroupCommit.INTERVAL.toNanos(), grouping.waitNanos(0, true));
    grouping.started(0, 1, 1 << 20);
    assertEquals(0, grouping.waitNanos(0, true));
    grouping.started(0, 100, 100);
    assertEquals(0, grouping.waitNanos(0, true));
  }

  private void runArrivals(LongSupplier gap) {
    for (long at = 0; at < MINUTE; at += gap.getAsLong()) {
      arrivals.add(at);
    }
    run(false);
  }

  private void runCallers(int callers) {
    for (long i = 0; i < callers; i++) {
      arrivals.add(i * MILLI / 10);
    }
    run(true);
  }

  private void run(boolean callersRepeat) {
    for (long committed = 0; !arrivals.isEmpty() && committed < MINUTE; entries++) {
      long first = arrivals.peek();
      long ready = Math.max(first, committed);
      long start = ready + grouping.waitNanos(ready, first < committed);
      List<Long> batch = new ArrayList<>();
      while (!arrivals.isEmpty() && arrivals.peek() <= start) {
        batch.add(arrivals.poll());
      }
      if (start > ready) {
        grouping.waited(ready, start, batch.getLast());
        waitedNanos += start - ready;
      }
      grouping.started(start, batch.size(), 300 * batch.size());
      commands += batch.size();
      committed = start + COMMIT;
      for (int i = 0; callersRepeat && i < batch.size(); i++) {
        arrivals.add(committed + MILLI + random.nextLong(2 * MILLI));
      }
    }
  }
}
