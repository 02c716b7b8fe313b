package io.scheduleddb.testkit.cluster;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Polls for a change in another thread or process, for cases where there is no event to wait for.
///
/// Every wait has a description that completes the phrase "waiting until". A timeout throws a
/// [WaitTimeoutException] with that description. An interrupt, which is how JUnit ends a test that
/// takes too long, throws an [IllegalStateException] with the same description.
public final class Await {
  /// Waits for up to 20 seconds, and polls often. Suits components in the test's own process.
  public static final Await SHORT = new Await(Duration.ofSeconds(20), Duration.ofMillis(5));

  /// Waits for up to a minute. Suits other processes.
  public static final Await LONG = within(Duration.ofMinutes(1));

  private final Duration timeout;
  private final Duration interval;

  private Await(Duration timeout, Duration interval) {
    this.timeout = timeout;
    this.interval = interval;
  }

  public static Await within(Duration timeout) {
    return new Await(timeout, Duration.ofMillis(50));
  }

  /// The condition to poll.
  @FunctionalInterface
  public interface Condition<E extends Exception> {
    boolean holds() throws E, InterruptedException;
  }

  /// The value to poll.
  @FunctionalInterface
  public interface Probe<T extends @Nullable Object, E extends Exception> {
    T get() throws E, InterruptedException;
  }

  /// Polls until `condition` holds and returns how long that took.
  public <E extends Exception> Duration until(String description, Condition<E> condition) throws E {
    return time(description, condition, () -> "");
  }

  /// Polls until `condition` holds and returns how long that took.
  ///
  /// @param state supplies details for a failure's message, such as a node's output
  public <E extends Exception> Duration until(
      String description, Condition<E> condition, Supplier<String> state) throws E {
    return time(description, condition, () -> "; state: " + state.get());
  }

  /// Returns the first value that is `accepted`. A failure reports the last value.
  public <T extends @Nullable Object, E extends Exception> T untilValue(
      String description, Probe<T, E> probe, Predicate<T> accepted) throws E {
    return poll(description, probe, accepted, last -> "; last value: " + last);
  }

  /// Polls until the value equals `expected`. A failure reports the last value.
  ///
  /// @param subject names the value, such as "the number of watches"
  public <E extends Exception> void untilEquals(
      String subject, @Nullable Object expected, Probe<@Nullable Object, E> probe) throws E {
    this.<@Nullable Object, E>untilValue(
        subject + " is " + expected, probe, value -> Objects.equals(expected, value));
  }

  private <E extends Exception> Duration time(
      String description, Condition<E> condition, Supplier<String> details) throws E {
    long start = System.nanoTime();
    this.<Boolean, E>poll(description, condition::holds, holds -> holds, _ -> details.get());
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private <T extends @Nullable Object, E extends Exception> T poll(
      String description,
      Probe<T, E> probe,
      Predicate<T> accepted,
      Function<@Nullable Object, String> details)
      throws E {
    long deadline = System.nanoTime() + timeout.toNanos();
    Object last = "none";
    try {
      while (true) {
        T value = probe.get();
        if (accepted.test(value)) {
          return value;
        }
        last = value;
        if (System.nanoTime() - deadline > 0) {
          throw new WaitTimeoutException(timeout, description + details.apply(last));
        }
        pause(interval);
      }
    } catch (InterruptedException e) {
      // As with an InterruptedException, the status stays cleared so that cleanup can still block.
      throw new IllegalStateException(
          "interrupted while waiting until " + description + details.apply(last), e);
    }
  }

  /// Waits for a time that is part of the scenario, such as a node's downtime.
  public static void pause(Duration time) throws InterruptedException {
    boolean opened = new CountDownLatch(1).await(time.toNanos(), TimeUnit.NANOSECONDS);
    if (opened) {
      throw new AssertionError("unreachable: the latch is never released");
    }
  }
}
