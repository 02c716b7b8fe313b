package io.scheduleddb.testkit.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Polls for a change in another process, for cases where there is no event to wait for.
public final class Await {
  private static final long MILLIS_BETWEEN = 50;

  private Await() {}

  /// The condition to poll.
  @FunctionalInterface
  public interface Condition<E extends Exception> {
    boolean holds() throws E, InterruptedException;
  }

  /// Polls until `condition` holds and returns how long that took.
  ///
  /// @throws TimeoutException after `timeout`, with `state` in its message
  public static <E extends Exception> Duration until(
      Duration timeout, Condition<E> condition, Supplier<String> state)
      throws E, InterruptedException, TimeoutException {
    Instant start = Instant.now();
    while (!condition.holds()) {
      if (Instant.now().isAfter(start.plus(timeout))) {
        throw new TimeoutException(
            "the condition wasn't met within " + timeout + ": " + state.get());
      }
      pause(Duration.ofMillis(MILLIS_BETWEEN));
    }
    return Duration.between(start, Instant.now());
  }

  /// Waits for a time that is part of the scenario, such as a node's downtime.
  public static void pause(Duration time) throws InterruptedException {
    boolean opened = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
    if (opened) {
      throw new AssertionError("unreachable: the latch is never released");
    }
  }
}
