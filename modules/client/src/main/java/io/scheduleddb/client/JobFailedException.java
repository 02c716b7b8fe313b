package io.scheduleddb.client;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown by a handler to fail an attempt with an exact message, and to control its retry. */
public final class JobFailedException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean isPermanent;
  private final @Nullable Duration retryAfter;

  /** Creates a failure that is retried according to the job's policy. */
  public JobFailedException(String message) {
    this(message, false, null);
  }

  private JobFailedException(String message, boolean isPermanent, @Nullable Duration retryAfter) {
    super(message);
    this.isPermanent = isPermanent;
    this.retryAfter = retryAfter;
  }

  /** Creates a failure that ends the execution, even if attempts remain. */
  public static JobFailedException permanent(String message) {
    return new JobFailedException(message, true, null);
  }

  /**
   * Creates a failure that asks for a delay before the next attempt, if one remains.
   *
   * @throws IllegalArgumentException if the delay is negative
   */
  public static JobFailedException retryAfter(Duration delay, String message) {
    if (delay.isNegative()) {
      throw new IllegalArgumentException("the delay must not be negative, but is " + delay);
    }
    return new JobFailedException(message, false, delay);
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
