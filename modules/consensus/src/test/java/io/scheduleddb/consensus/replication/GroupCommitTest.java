package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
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
  private final Set<Long> ofCallers = new HashSet<>();
  private int responses;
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
    grouping.started(0, 1, 100, false);
    assertEquals(GroupCommit.INTERVAL.toNanos(), grouping.waitNanos(0, true, 0));
    grouping.started(0, 1, 1 << 20, false);
    assertEquals(0, grouping.waitNanos(0, true, 0));
    grouping.started(0, 100, 100, false);
    assertEquals(0, grouping.waitNanos(0, true, 0));
  }

  @Test
  void otherArrivalsDoNotLimitASequentialCallerToOneResponsePerInterval() {
    call(1);
    runArrivals(() -> (long) (random.nextExponential() * 10 * MILLI));
    assertTrue(responses / 60 > 100, responses / 60 + " per second");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 200, 400, 1_000})
  void randomArrivalsAreNotTakenForASequentialCaller(int perSecond) {
    runArrivals(() -> (long) (random.nextExponential() * 1_000 * MILLI / perSecond));
    assertTrue(entries / 60 <= 52, entries / 60 + " entries per second");
  }

  /// Adds a command whose sender waits for the response, and then sends another.
  private void call(long at) {
    arrivals.add(at);
    ofCallers.add(at);
  }

  private void runArrivals(LongSupplier gap) {
    for (long at = 0; at < MINUTE; at += gap.getAsLong()) {
      arrivals.add(at);
    }
    run();
  }

  private void runCallers(int callers) {
    for (long i = 0; i < callers; i++) {
      call(i * MILLI / 10);
    }
    run();
  }

  private void run() {
    for (long committed = 0; !arrivals.isEmpty() && committed < MINUTE; entries++) {
      long first = arrivals.peek();
      long ready = Math.max(first, committed);
      long start = ready + grouping.waitNanos(ready, first < committed, committed);
      List<Long> batch = new ArrayList<>();
      while (!arrivals.isEmpty() && arrivals.peek() <= start) {
        batch.add(arrivals.poll());
      }
      if (start > ready) {
        grouping.waited(ready, start, batch.getLast());
        waitedNanos += start - ready;
      }
      long last = committed;
      grouping.started(
          start,
          batch.size(),
          300 * batch.size(),
          batch.stream()
              .anyMatch(at -> at > last && at <= last + GroupCommit.TURNAROUND.toNanos()));
      commands += batch.size();
      committed = start + COMMIT;
      for (long at : batch) {
        if (ofCallers.remove(at)) {
          responses++;
          call(committed + MILLI + random.nextLong(2 * MILLI));
        }
      }
    }
  }
}
