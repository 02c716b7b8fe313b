package io.scheduleddb.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
 * <p>Steps are matched by a name of 1 to 128 characters. Its uses are numbered, so a loop can
 * repeat it. Using a name in concurrent branches, or exceeding a limit, fails the execution
 * permanently. A wait ends the handler with a {@link JobSuspension}, and holds no worker. It can't
 * be inside a step.
 *
 * <p>Only the handler's thread and the branches of {@link #all} can call steps and waits. A call on
 * another thread fails the attempt. To race events, use {@link #waitForAny}.
 *
 * <p>The handler never sees an exception that the job's policy retries: the step unwinds it like a
 * wait. Only a final failure is thrown, as a {@link StepFailedException}.
 *
 * <p>A pass must reach all steps that precede a stored wait before it starts anything new, or the
 * attempt fails. To add or remove such a step, use {@link #changed} or {@link #retire(String)}.
 */
public interface Resumable {
  /**
   * Runs {@code work} unless the step is stored, and waits until its value is stored. A crash in
   * between repeats the work.
   *
   * @return the stored value, converted by the client's {@link PayloadCodec} even the first time
   * @throws StepFailedException if the work's failure is final
   * @throws Exception if the step is inside another one, and its work throws
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  default <T> T step(String name, Class<T> type, Callable<? extends T> work) throws Exception {
    return (T) step(name, type, work, StepAction::run);
  }

  /**
   * Runs a step whose value has a generic type, such as {@code List<Order>}.
   *
   * @throws Exception if the work's failure is final
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  default <T> T step(String name, Type type, Callable<? extends T> work) throws Exception {
    return (T) step(name, type, work, StepAction::run);
  }

  /**
   * Runs a step that has no value.
   *
   * @throws Exception if the work's failure is final
   */
  default void step(String name, StepAction work) throws Exception {
    step(name, Object.class, withoutValue(work), StepAction::run);
  }

  /**
   * Runs a step in a scope, such as a transaction that rolls back if the value can't be stored.
   *
   * @throws Exception if the failure of the work or the scope is final
   */
  default @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    throw unsupported();
  }

  /**
   * Runs a step with three attempts; see {@link #tryStep(String, Class, int, Callable)}.
   *
   * @throws Exception if the last try has failed
   */
  default <T> T tryStep(String name, Class<T> type, Callable<? extends T> work) throws Exception {
    return tryStep(name, type, 3, work);
  }

  /**
   * Runs a step with its own retries, so that the handler can act on its failure. The backoff is a
   * sleep that doubles from a second up to an hour. All tries have the same {@link
   * #idempotencyKey}, and none can contain another step.
   *
   * <pre>{@code
   * WorkHandler trip = job -> {
   *   try {
   *     job.tryStep("flight", String.class, 5, () -> "LH 400");
   *   } catch (StepFailedException e) {
   *     job.step("cancel hotel", () -> System.out.println(e.reason()));
   *     throw e;
   *   }
   * };
   * }</pre>
   *
   * <p>{@link JobFailedException#permanent} ends the tries, and {@link
   * JobFailedException#retryAfter} replaces one backoff. A try also fails if it is still running
   * shortly before the work timeout. A stop, a rate limit and an {@link Error} end the attempt, and
   * count as no try.
   *
   * @param attempts from 1 to 100
   * @throws Exception a {@link StepFailedException} if the last try has failed, in this pass or an
   *     earlier one
   */
  default <T> T tryStep(String name, Class<T> type, int attempts, Callable<? extends T> work)
      throws Exception {
    return tryStep(name, type, attempts, Duration.ofSeconds(1), work);
  }

  /**
   * Tries a step that has another first backoff, or whose value has a generic type.
   *
   * @param backoff at most 30 days. One above an hour doesn't double
   * @throws Exception if the last try has failed
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is null only if the work returns null.
  default <T> T tryStep(
      String name, Type type, int attempts, Duration backoff, Callable<? extends T> work)
      throws Exception {
    return (T) tryStep(name, type, attempts, backoff, work, StepAction::run);
  }

  /**
   * Tries a step that has no value three times.
   *
   * @throws Exception if the last try has failed
   */
  default void tryStep(String name, StepAction work) throws Exception {
    tryStep(name, 3, work);
  }

  /**
   * Tries a step that has no value.
   *
   * @throws Exception if the last try has failed
   */
  default void tryStep(String name, int attempts, StepAction work) throws Exception {
    tryStep(name, attempts, Duration.ofSeconds(1), work);
  }

  /**
   * Tries a step that has no value, with another first backoff.
   *
   * @throws Exception if the last try has failed
   */
  default void tryStep(String name, int attempts, Duration backoff, StepAction work)
      throws Exception {
    tryStep(name, Object.class, attempts, backoff, withoutValue(work), StepAction::run);
  }

  /**
   * Runs each try of a step in a scope, such as a transaction. A try also fails if the scope
   * throws.
   *
   * @throws Exception if the last try has failed
   */
  default @Nullable Object tryStep(
      String name, Type type, int attempts, Duration backoff, Callable<?> work, StepScope scope)
      throws Exception {
    throw unsupported("tryStep");
  }

  /**
   * Runs branches concurrently, each on a virtual thread, and returns their values in order. They
   * can call steps and waits, under names that no other branch uses.
   *
   * <pre>{@code
   * WorkHandler quote = job -> {
   *   List<Integer> prices = job.all(List.of(
   *       () -> job.step("flight", Integer.class, () -> 400),
   *       () -> job.waitForEvent("hotel", Integer.class, Duration.ofDays(1)).value()));
   * };
   * }</pre>
   *
   * @param branches at most 1,000
   * @throws Exception that of the first failed branch in the list, after all have ended
   */
  default <T extends @Nullable Object> List<T> all(List<? extends Callable<T>> branches)
      throws Exception {
    return all(Integer.MAX_VALUE, branches);
  }

  /**
   * Runs a limited number of branches at a time; see {@link #all(List)}.
   *
   * @param concurrency at least 1. A branch that waits keeps its place
   * @throws Exception that of the first failed branch in the list, after all have ended
   */
  default <T extends @Nullable Object> List<T> all(
      int concurrency, List<? extends Callable<T>> branches) throws Exception {
    throw unsupported("all");
  }

  /**
   * Runs branches that have no values; see {@link #all(List)}.
   *
   * @throws Exception that of the first failed branch, after all have ended
   */
  default void all(StepAction... branches) throws Exception {
    all(Stream.of(branches).map(Resumable::withoutValue).toList());
  }

  /**
   * Returns whether this execution began after the change with this name was deployed. Use the
   * answer to guard a step that you add before existing ones. This call must precede all steps and
   * waits.
   */
  default boolean changed(String name) {
    throw unsupported("changed");
  }

  /** Declares that the handler no longer calls a step, which open executions may have stored. */
  default void retire(String name) {
    retire(Pattern.compile("\\A" + Pattern.quote(name) + "\\z"));
  }

  /** Retires all steps in whose name the pattern is found. */
  default void retire(Pattern names) {
    throw unsupported("retire");
  }

  /**
   * Returns a key with which another service can detect a repeat of this step. It changes only if
   * the execution is restarted. In a loop, call this inside the step, where each use has its own
   * key.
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
   * Creates one-time jobs, and suspends the execution until they have ended, or have been stuck for
   * 24 hours. The worker's API key needs the scope {@code write}.
   *
   * @param jobs the children by key, in the order of their results. A map without an order is
   *     sorted by key. One with a handler and no queue gets this worker's queue
   * @throws ChildrenFailedException unless every child has completed
   */
  default ChildGroup children(String name, Map<String, NewJob> jobs) {
    return children(name, jobs, null);
  }

  /**
   * Creates children and waits for them, like {@link #children(String, Map)}.
   *
   * @param timeout how long to wait before the remaining children are cancelled, or null for the
   *     default
   * @throws ChildrenFailedException unless every child has completed
   */
  default ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    ChildGroup group = childrenAllowingIncomplete(name, jobs, timeout);
    group.throwIfIncomplete();
    return group;
  }

  /** Returns a group like {@link #children(String, Map)}, even if some children have failed. */
  default ChildGroup childrenAllowingIncomplete(String name, Map<String, NewJob> jobs) {
    return childrenAllowingIncomplete(name, jobs, null);
  }

  /**
   * Returns a group like {@link #children(String, Map, Duration)}, even if some children have
   * failed or the timeout has passed.
   */
  default ChildGroup childrenAllowingIncomplete(
      String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    throw unsupported();
  }

  /**
   * Runs a task as a child, and returns its result. The worker's API key needs the scope {@code
   * write}.
   *
   * @throws JobOutcomeException if the child doesn't complete. Unless the handler catches it, the
   *     execution fails without a retry
   */
  default <P extends @Nullable Object, R extends @Nullable Object> R call(
      String name, Task<P, R> task, P payload) {
    throw unsupported();
  }

  /**
   * Suspends the execution until an event of this name is {@linkplain JobHandle#sendEvent sent} to
   * it, or returns an event that was sent earlier. Each wait consumes one event.
   *
   * @param timeout at most 366 days. One below a second is a second
   * @throws IllegalArgumentException if the client's {@link PayloadCodec} cannot convert the value
   */
  @SuppressWarnings("unchecked") // The value is converted to this class.
  default <T> EventResult<T> waitForEvent(String name, Class<T> type, Duration timeout) {
    return (EventResult<T>) waitForEvent(name, (Type) type, timeout);
  }

  /** Waits for an event whose value has a generic type, such as {@code List<Order>}. */
  default <T> EventResult<T> waitForEvent(String name, Type type, Duration timeout) {
    throw unsupported();
  }

  /**
   * Suspends the execution until the first of several events is sent to it, or until the timeout.
   * The times of arrival decide, and the winner is stored under {@code name}. The call consumes the
   * winner, and the other events stay open for later calls.
   *
   * <pre>{@code
   * WorkHandler offer = job -> {
   *   AnyEvent answer = job.waitForAny("answer", List.of("paid", "withdrawn"), Duration.ofDays(7));
   *   if (answer.is("paid")) {
   *     job.step("ship", () -> System.out.println(answer.value(String.class)));
   *   }
   * };
   * }</pre>
   *
   * @param events 1 to 100 distinct names
   * @param timeout at most 366 days. One below a second is a second
   */
  default AnyEvent waitForAny(String name, List<String> events, Duration timeout) {
    throw unsupported("waitForAny");
  }

  /** Waits for the first of several events until this time. A later event doesn't count. */
  default AnyEvent waitForAny(String name, List<String> events, Instant deadline) {
    throw unsupported("waitForAny");
  }

  /**
   * Returns whether the handler has ended in a wait. For an interceptor, the handler then returns
   * normally.
   */
  default boolean isSuspended() {
    return false;
  }

  private static Callable<@Nullable Object> withoutValue(StepAction work) {
    return () -> {
      work.run();
      return null;
    };
  }

  private UnsupportedOperationException unsupported() {
    return unsupported("steps and waits");
  }

  private UnsupportedOperationException unsupported(String feature) {
    return new UnsupportedOperationException(
        getClass().getName() + " doesn't implement " + feature);
  }
}
