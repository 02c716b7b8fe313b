package io.scheduleddb.api.job;

import java.util.Locale;

/// How an execution ended. Every execution gets exactly one outcome.
public enum Outcome {
  /// The receiver responded with 2xx.
  COMPLETED,
  /// The last attempt failed.
  FAILED,
  /// The last attempt timed out.
  TIMEOUT,
  /// Cancelled before an attempt succeeded.
  CANCELLED,
  /// Not delivered because an earlier execution was still open.
  SKIPPED,
  /// Not delivered because of the misfire policy.
  MISSED,
  /// An at-most-once call may or may not have been made, because a node crashed after the slot was
  /// granted and before the call's result was recorded.
  UNKNOWN;

  /// Returns whether this is the result of the execution's attempts, and not of a decision to omit
  /// or stop them.
  public boolean isRun() {
    return switch (this) {
      case COMPLETED, FAILED, TIMEOUT, UNKNOWN -> true;
      case CANCELLED, SKIPPED, MISSED -> false;
    };
  }

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
