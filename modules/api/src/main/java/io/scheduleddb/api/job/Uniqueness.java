package io.scheduleddb.api.job;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A job's `unique_key`. At most one job of a namespace holds a key at a time.
///
/// @param window how long after its creation a finished job still holds the key, or null
/// @param release what frees the key
public record Uniqueness(String key, @Nullable Duration window, Release release) {
  /// What frees a key.
  public enum Release {
    /// The job has finished, and its window has ended.
    FINISHED,
    /// The job has started. Such a key has no window.
    STARTED,
    /// Like [#FINISHED], but only a completed job keeps the key during its window.
    FAILED
  }

  /// Creates a key that is held until its job has finished.
  public Uniqueness(String key, @Nullable Duration window) {
    this(key, window, Release.FINISHED);
  }

  /// Begins the message for a request that conflicts with the holder of a key.
  public static final String CONFLICT = "unique_key is held by ";

  /// Returns the time until which `job` holds the key even if it has finished.
  public Instant windowEnd(Job job) {
    boolean hasFailed = job.status().isFinal() && job.status() != JobStatus.COMPLETED;
    return window == null || (hasFailed && release == Release.FAILED)
        ? Instant.EPOCH
        : job.createdAt().plus(window);
  }

  /// Returns whether `job`, which was the last to take the key, still holds it. A cancelled job
  /// does until its attempt has ended.
  public boolean isHeldBy(
      Job job, BooleanSupplier hasOpenExecution, BooleanSupplier hasStarted, Instant now) {
    if (release == Release.STARTED) {
      return hasOpenExecution.getAsBoolean() ? !hasStarted.getAsBoolean() : !job.status().isFinal();
    }
    return !job.status().isFinal() || isInWindow(job, now) || hasOpenExecution.getAsBoolean();
  }

  /// Returns whether a job is within its `unique_for`.
  public static boolean isInWindow(Job job, Instant now) {
    Uniqueness unique = job.spec().policies().unique();
    return unique != null && now.isBefore(unique.windowEnd(job));
  }
}
