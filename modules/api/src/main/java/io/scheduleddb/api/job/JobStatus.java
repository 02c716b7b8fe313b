package io.scheduleddb.api.job;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The status of a job.
public enum JobStatus {
  /// The job is waiting for its scheduled time.
  PENDING,
  /// An execution has started and has no outcome yet.
  IN_PROGRESS,
  /// All executions have ended. For a one-time job, this means that the job was delivered.
  COMPLETED,
  /// The final attempt of a one-time job failed.
  FAILED,
  /// A user cancelled the job.
  CANCELLED,
  /// The final attempt of a one-time job timed out.
  TIMEOUT,
  /// The job keeps its schedule but makes no calls until it is resumed.
  PAUSED;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns the outcome of a one-time job with this status, or null if it is unfinished or
  /// cancelled.
  public @Nullable Outcome outcome() {
    return switch (this) {
      case COMPLETED -> Outcome.COMPLETED;
      case FAILED -> Outcome.FAILED;
      case TIMEOUT -> Outcome.TIMEOUT;
      case PENDING, IN_PROGRESS, PAUSED, CANCELLED -> null;
    };
  }

  /// Returns whether a job with this status is finished and won't change without a user's action.
  public boolean isFinal() {
    return switch (this) {
      case PENDING, IN_PROGRESS, PAUSED -> false;
      case COMPLETED, FAILED, CANCELLED, TIMEOUT -> true;
    };
  }
}
