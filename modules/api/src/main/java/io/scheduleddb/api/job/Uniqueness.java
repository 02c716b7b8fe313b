package io.scheduleddb.api.job;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// A job's `unique_key`. At most one job of a namespace holds a key at a time.
///
/// @param window how long after its creation a finished job still holds the key, or null
public record Uniqueness(String key, @Nullable Duration window) {
  /// Begins the message for a request that conflicts with the holder of a key.
  public static final String CONFLICT = "unique_key is held by ";

  /// Returns the time until which `job` holds the key even if it has finished.
  public Instant windowEnd(Job job) {
    return window == null ? Instant.EPOCH : job.createdAt().plus(window);
  }

  /// Returns whether `job`, which was the last to take the key, still holds it. A cancelled job
  /// does until its attempt has ended.
  public boolean isHeldBy(Job job, BooleanSupplier hasOpenExecution, Instant now) {
    return !job.status().isFinal()
        || now.isBefore(windowEnd(job))
        || hasOpenExecution.getAsBoolean();
  }

  /// Returns whether a job is within its `unique_for`.
  public static boolean isInWindow(Job job, Instant now) {
    Uniqueness unique = job.spec().policies().unique();
    return unique != null && now.isBefore(unique.windowEnd(job));
  }
}
