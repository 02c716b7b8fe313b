package io.scheduleddb.client;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A one-time job of a {@link Task}. To use it in another process, pass its ID to {@link
 * ScheduledDbClient#job}. All methods are thread-safe.
 *
 * @param <R> the type of the result
 */
public interface JobHandle<R extends @Nullable Object> {
  /** Returns the job's ID. */
  String id();

  /** Returns {@link #id()} as a bean property, for serializers such as Jackson. */
  default String getId() {
    return id();
  }

  /**
   * Returns whether the server answered {@code enqueue} with an earlier job that holds the unique
   * key.
   */
  boolean isDuplicate();

  /** Waits like {@link #result(Duration)}, without a time limit. */
  default R result() {
    return result(ChronoUnit.FOREVER.getDuration());
  }

  /**
   * Waits until the job has finished, including its retries, and returns the handler's result. The
   * wait continues through outages, and its last request can exceed the timeout by two seconds.
   * Once the job is deleted, a handle repeats the outcome that it has already reported.
   *
   * @throws JobOutcomeException if the job has failed, timed out or been cancelled
   * @throws ResultTimeoutException if the job hasn't finished in time. It continues
   * @throws ResultTooLargeException if the job has completed, but its result exceeds 64 KB
   * @throws ApiException with status 404 if the job does not exist
   * @throws NoAnswerException if the thread is interrupted
   */
  R result(Duration timeout);

  /**
   * Sends an event, which the job's handler gets from {@link JobContext#waitForEvent}. The first
   * value of a name wins, so the call is safe to repeat. It never joins a transaction.
   *
   * @return false if the name already had a value
   * @throws ApiException with status 409 if the job isn't due or has ended, or the wait has timed
   *     out
   */
  default boolean sendEvent(String name, @Nullable Object value) {
    throw new UnsupportedOperationException(getClass().getName() + " doesn't implement events");
  }

  /**
   * Sends one of several events of a name. They queue up, and each wait consumes one.
   *
   * @param id 1 to 128 characters that identify the event, which makes the call safe to repeat
   * @return false if the job already had an event with this name and ID
   * @throws ApiException with status 409 if the job isn't due or has ended
   */
  default boolean sendEvent(String name, @Nullable Object value, String id) {
    throw new UnsupportedOperationException(getClass().getName() + " doesn't implement events");
  }

  /**
   * Cancels the job, and stops its handler if it is running. Has no effect on a finished or deleted
   * job. It returns nothing, because an outbox applies it later.
   *
   * @throws IllegalStateException if this is a duplicate of a job with another queue or handler
   */
  void cancel();
}
