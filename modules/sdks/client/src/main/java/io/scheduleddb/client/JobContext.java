package io.scheduleddb.client;

import java.lang.reflect.Type;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The attempt that a {@link WorkHandler} is running. The methods of {@link Resumable} wait for the
 * network, and belong to the handler's thread and its branches. All others are thread-safe.
 */
public interface JobContext extends Resumable {
  /** Returns the job's ID. */
  String jobId();

  /** Returns the name of the job's handler, or an empty string for a callback. */
  String handler();

  /** Returns the execution's ID, which is the same for every attempt; use it to deduplicate. */
  default String executionId() {
    return webhookId();
  }

  /** Returns {@link #executionId()}, under its older name. */
  String webhookId();

  /** Returns the scheduled time. */
  Instant scheduledAt();

  /** Returns the excluded time that {@code exclude_policy} has moved to the scheduled time. */
  default Optional<Instant> movedFrom() {
    return Optional.empty();
  }

  /** Returns the attempt number, starting at 1. */
  int attempt();

  /**
   * Returns whether the retry policy allows no further attempt, also after a redelivery. Retries
   * can end without this notice because of {@code retry.max_age} or a recurring job's next
   * execution. It turns false once the step that failed has succeeded or a wait has ended. It is
   * also true while the handler handles a {@link StepFailedException}, and false for callbacks.
   */
  default boolean isLastAttempt() {
    return false;
  }

  /** Returns the job's priority, from 0 to 9. It is 5 for callbacks. */
  default int priority() {
    return 5;
  }

  /** Returns the job's concurrency key. It is empty for callbacks. */
  default Optional<String> concurrencyKey() {
    return Optional.empty();
  }

  /**
   * Returns the fencing token, which is higher for every later attempt. Store it with your writes
   * and reject lower ones, so that a worker that has lost its lease cannot overwrite newer data.
   */
  long fence();

  /** Returns the W3C trace context, if the cluster has tracing enabled. */
  Optional<String> traceparent();

  /** Returns the outcomes and results of the jobs that this job depends on. */
  List<Predecessor> predecessors();

  /** Returns the payload: a map, a list, a string, a number, a boolean, or null. */
  @Nullable Object payload();

  /**
   * Returns the payload as an instance of {@code type}, or null if there is none.
   *
   * @throws IllegalArgumentException if the client's {@link PayloadCodec} cannot convert it
   */
  default <T> @Nullable T payload(Class<T> type) {
    @SuppressWarnings("unchecked") // A cast with the class would fail for a primitive type.
    T value = (T) payload((Type) type);
    return value;
  }

  /** Converts the payload to a generic type, such as {@code List<Order>}. */
  @Nullable Object payload(Type type);

  /** Returns the payload as JSON text. */
  String payloadJson();

  /**
   * Returns the latest checkpoint, which may have been saved by an earlier attempt.
   *
   * @throws IllegalArgumentException if the client's {@link PayloadCodec} cannot convert it
   */
  <T> Optional<T> checkpoint(Class<T> type);

  /** Returns the latest checkpoint as JSON text. */
  Optional<String> checkpointJson();

  /**
   * Saves the position from which a later attempt can resume. It is sent in the background, so
   * after a crash the next attempt may get an earlier checkpoint.
   *
   * @throws IllegalArgumentException if the value is larger than 4,096 bytes as JSON
   */
  void saveCheckpoint(Object value);

  /** Saves a checkpoint that is given as JSON text; see {@link #saveCheckpoint}. */
  void saveCheckpointJson(String json);

  /**
   * Converts and checks a checkpoint without saving it yet.
   *
   * @return the action that saves it, to be run after a transaction has committed, for example
   * @throws IllegalArgumentException if the value is larger than 4,096 bytes as JSON
   */
  default Runnable prepareCheckpoint(Object value) {
    return () -> saveCheckpoint(value);
  }

  /** Prepares a checkpoint that is given as JSON text; see {@link #prepareCheckpoint}. */
  default Runnable prepareCheckpointJson(String json) {
    return () -> saveCheckpointJson(json);
  }

  /**
   * Reports progress. Call it as often as you like; the latest value is sent once a second.
   *
   * @throws IllegalArgumentException if {@code fraction} is not between 0 and 1
   */
  void progress(double fraction);

  /** Reports a status message, of which the first 1,024 characters are kept. */
  void progress(String message);

  /** Reports progress together with a status message. */
  default void progress(double fraction, String message) {
    progress(fraction);
    progress(message);
  }

  /**
   * Adds a line to the attempt's log. The history keeps up to the last 16 KB for a failure or a
   * timeout, and 1 KB for a success.
   */
  default void log(String line) {}

  /**
   * Sets the result, which is reported when the handler ends. Callers and dependent jobs receive up
   * to 64 KB of JSON. A larger result is flagged as truncated, and the worker logs a warning.
   */
  void result(Object value);

  /**
   * Sets a result with the type that its readers use, which the {@link PayloadCodec} may need. The
   * worker warns once if that type can't read it back. The handlers of tasks call this.
   */
  default void result(Object value, Type type) {
    result(value);
  }

  /** Sets a result that is given as JSON text; see {@link #result(Object)}. */
  void resultJson(String json);

  /**
   * Sets whether the execution completes even if the handler is stopped. Enable this once the work
   * is committed, if only steps remain that don't justify a retry, such as notifications.
   *
   * <p>If the handler doesn't end, the worker reports the completion shortly before the {@code
   * work_timeout}, or when it abandons the handler. An exception without a stop still fails the
   * attempt.
   */
  default void completeIfStopped(boolean enabled) {}

  /**
   * Names the thread to which the handler has passed its work, so that this thread can call steps
   * and waits, and a timeout records its stack.
   *
   * @param thread null for the handler's own thread
   */
  default void workThread(@Nullable Thread thread) {}

  /** Returns why the handler should stop. Its thread is interrupted when the reason is set. */
  Optional<StopReason> stopReason();

  /**
   * Returns whether the worker has stopped the handler at the job's {@code work_timeout}. The stop
   * reason is then {@link StopReason#LEASE_LOST}.
   */
  default boolean isTimedOut() {
    return false;
  }

  /**
   * Throws if the handler should stop. Call it regularly in code that never blocks.
   *
   * @throws InterruptedException if there is a {@link #stopReason()}
   */
  default void throwIfStopped() throws InterruptedException {
    Optional<StopReason> reason = stopReason();
    if (reason.isPresent()) {
      throw new InterruptedException("the handler was stopped: " + EnumNames.of(reason.get()));
    }
  }
}
