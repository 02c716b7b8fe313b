package io.scheduleddb.api.job;

/// What early purging removes, from the least to the most valuable.
public enum PurgeStage {
  /// The logs, stack traces, results and response excerpts of all attempts but an execution's last.
  EARLIER_OUTPUT,
  /// Completed executions.
  SUCCESSES,
  /// Cancelled and skipped executions.
  CANCELLATIONS,
  /// The log of the last attempt of an execution that has ended without completing.
  LAST_LOGS,
  /// The stack trace of that attempt.
  LAST_TRACES;

  /// Returns whether the stage removes whole executions, and with them one-time jobs.
  public boolean removesExecutions() {
    return this == SUCCESSES || this == CANCELLATIONS;
  }

  /// Returns whether the stage applies to an execution with this outcome.
  public boolean appliesTo(Outcome outcome) {
    return switch (this) {
      case EARLIER_OUTPUT -> true;
      case SUCCESSES -> outcome == Outcome.COMPLETED;
      case CANCELLATIONS -> outcome == Outcome.CANCELLED || outcome == Outcome.SKIPPED;
      case LAST_LOGS, LAST_TRACES -> outcome != Outcome.COMPLETED;
    };
  }
}
