package io.scheduleddb.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The steps and waits of a {@link JobContext}. After a retry or a wait, the handler runs again from
 * its beginning, and stored steps return their values without running.
 *
 * <pre>{@code
 * WorkHandler onboarding = job -> {
 *   job.step("welcome", () -> System.out.println("Welcome"));
 *   job.sleep("first-week", Duration.ofDays(7));
 *   job.step("tips", () -> System.out.println("Three tips"));
 * };
 * }</pre>
 *
 * <p>Steps are matched by a name of 1 to 128 characters. Using one twice, or exceeding a limit,
 * fails the execution permanently. A wait ends the handler with a {@link JobSuspension}, and holds
 * no worker. It can't be inside a step, and a sleep can't be concurrent with another wait.
 *
 * <p>If the handler catches a step's exception and then sleeps or waits for children, that step
 * throws again in later passes, without running.
 */
public interface Resumable {
  /**
   * Runs {@code work} unless the step is stored, and waits until its value is stored. A crash in
   * between repeats the work.
   *
   * @return the stored value, converted by the client's {@link PayloadCodec} even the first time
   * @throws Exception if the work throws or the handler is stopped
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  default <T> T step(String name, Class<T> type, Callable<? extends T> work) throws Exception {
    return (T) step(name, type, work, StepAction::run);
  }

  /**
   * Runs a step whose value has a generic type, such as {@code List<Order>}.
   *
   * @throws Exception if the work throws or the handler is stopped
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  default <T> T step(String name, Type type, Callable<? extends T> work) throws Exception {
    return (T) step(name, type, work, StepAction::run);
  }

  /**
   * Runs a step that has no value.
   *
   * @throws Exception if the work throws or the handler is stopped
   */
  default void step(String name, StepAction work) throws Exception {
    Callable<@Nullable Object> withoutValue =
        () -> {
          work.run();
          return null;
        };
    step(name, Object.class, withoutValue, StepAction::run);
  }

  /**
   * Runs a step in a scope, such as a transaction that rolls back if the value can't be stored.
   *
   * @throws Exception if the work or the scope throws, or the handler is stopped
   */
  default @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    throw unsupported();
  }

  /**
   * Returns a key with which another service can detect a repeat of this step. It changes only if
   * the execution is restarted.
   */
  default String idempotencyKey(String step) {
    throw unsupported();
  }

  /** Suspends the execution for this long, or returns if this sleep is over. */
  default void sleep(String name, Duration duration) {
    throw unsupported();
  }

  /** Suspends the execution until this time, or returns if this sleep is over. */
  default void sleepUntil(String name, Instant time) {
    throw unsupported();
  }

  /**
   * Runs the handler again after at least a second, without using an attempt or storing a step.
   * Never returns.
   */
  default void snooze(Duration delay) {
    throw unsupported();
  }

  /**
   * Creates one-time jobs, and suspends the execution until they have ended, for at most 24 hours
   * after all are due. The worker's API key needs the scope {@code write}.
   *
   * @param jobs the children by key. One with a handler and no queue gets this worker's queue
   */
  default ChildGroup children(String name, Map<String, NewJob> jobs) {
    return children(name, jobs, null);
  }

  /**
   * Creates children and waits for them, like {@link #children(String, Map)}.
   *
   * @param timeout how long to wait before the remaining children are cancelled, or null for the
   *     default
   */
  default ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    throw unsupported();
  }

  /**
   * Returns whether the handler has ended in a wait. For an interceptor, the handler then returns
   * normally.
   */
  default boolean isSuspended() {
    return false;
  }

  private UnsupportedOperationException unsupported() {
    return new UnsupportedOperationException(
        getClass().getName() + " doesn't implement steps and waits");
  }
}
