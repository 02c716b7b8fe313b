package io.scheduleddb.client;

import io.scheduleddb.client.text.ErrorText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown by a handler to fail an attempt with an exact message, and to control its retry. It also
 * applies as the cause of a {@link CompletionException} or an {@link ExecutionException}.
 */
public sealed class JobFailedException extends RuntimeException
    permits ChildrenFailedException, StepFailedException {
  private static final long serialVersionUID = 1L;

  private final boolean isPermanent;
  private final boolean isRateLimited;
  private final boolean holdsWholeQueue;
  private final @Nullable Duration retryAfter;

  /** Creates a failure that is retried according to the job's policy. */
  public JobFailedException(String message) {
    this(message, false, null, false, false);
  }

  JobFailedException(
      String message,
      boolean isPermanent,
      @Nullable Duration retryAfter,
      boolean isRateLimited,
      boolean holdsWholeQueue) {
    super(message);
    this.holdsWholeQueue = holdsWholeQueue;
    this.isRateLimited = isRateLimited;
    this.isPermanent = isPermanent;
    this.retryAfter = retryAfter;
  }

  /** Creates a failure that ends the execution, even if attempts remain. */
  public static JobFailedException permanent(String message) {
    return new JobFailedException(message, true, null, false, false);
  }

  /**
   * Creates a failure that asks for a delay before the next attempt, if one remains.
   *
   * @throws IllegalArgumentException if the delay is negative
   */
  public static JobFailedException retryAfter(Duration delay, String message) {
    return delayed(delay, message, false);
  }

  /**
   * Creates a failure for work that another service has rate limited. It uses up no attempt, and
   * holds the job's queue for {@code delay}, or only its concurrency key if the queue is fair or
   * has a {@code key_rate}.
   *
   * @throws IllegalArgumentException if the delay is negative
   */
  public static JobFailedException rateLimited(Duration delay, String message) {
    return delayed(delay, message, true);
  }

  private static JobFailedException delayed(Duration delay, String message, boolean isRateLimited) {
    if (delay.isNegative()) {
      throw new IllegalArgumentException("the delay must not be negative, but is " + delay);
    }
    return new JobFailedException(message, false, delay, isRateLimited, false);
  }

  /**
   * Returns a copy of a {@linkplain #rateLimited rate limit} that holds the whole queue, even if it
   * would hold only the job's concurrency key.
   *
   * @throws IllegalStateException if this failure is not a rate limit
   */
  public JobFailedException wholeQueue() {
    if (!isRateLimited) {
      throw new IllegalStateException("wholeQueue() applies only to a failure from rateLimited()");
    }
    return new JobFailedException(String.valueOf(getMessage()), false, retryAfter, true, true);
  }

  /** Returns the failure that futures have wrapped, or else {@code thrown}. */
  static Throwable unwrap(Throwable thrown) {
    return ErrorText.chain(thrown).stream()
        .dropWhile(
            each -> each instanceof CompletionException || each instanceof ExecutionException)
        .findFirst()
        .filter(JobFailedException.class::isInstance)
        .orElse(thrown);
  }

  /** Returns whether this is only a message, such as the exit code of a command. */
  boolean isOnlyMessage() {
    return getCause() == null && getStackTrace().length == 0;
  }

  boolean holdsWholeQueue() {
    return holdsWholeQueue;
  }

  /** Returns whether the failure reports a rate limit. */
  public boolean isRateLimited() {
    return isRateLimited;
  }

  /** Returns whether the failure ends the execution. */
  public boolean isPermanent() {
    return isPermanent;
  }

  /** Returns the requested delay before the next attempt, if any. */
  public Optional<Duration> retryDelay() {
    return Optional.ofNullable(retryAfter);
  }
}
