package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Command.Verdict;
import io.scheduleddb.api.log.Reply;
import org.jspecify.annotations.Nullable;

/// Bounds on the number of a recurring job's consecutive failures.
///
/// Failed attempts are visible in the log, so they give the lower bound. Whether a missed execution
/// counts depends on timing, and a queue can miss one without a command, so a streak that may
/// contain one has no upper bound.
public final class FailureStreak {
  private int failures;
  private boolean inexact;

  /// Returns the outcome of the execution that `logged` ended, or null if it ended none.
  public static @Nullable Outcome outcome(LoggedCommand logged) {
    if (!(logged.reply() instanceof Reply.Done)) {
      return null;
    }
    return switch (logged.command()) {
      case Command.RecordAttempt(_, _, Verdict.Final end, _) -> end.outcome();
      case Command.SkipOccurrences skip -> skip.outcome();
      default -> null;
    };
  }

  /// Returns whether `logged` ended an execution with an attempt that failed.
  public static boolean isFailedAttempt(LoggedCommand logged) {
    Outcome outcome = outcome(logged);
    return logged.command() instanceof Command.RecordAttempt
        && (outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT || outcome == Outcome.UNKNOWN);
  }

  void log(LoggedCommand logged) {
    Outcome outcome = outcome(logged);
    if (outcome == Outcome.COMPLETED) {
      failures = 0;
      inexact = false;
    } else if (outcome == Outcome.MISSED || outcome == Outcome.UNKNOWN) {
      inexact = true;
    }
    if (logged.command() instanceof Command.RecordAttempt record && isFailedAttempt(logged)) {
      // A redelivery that fails again isn't another failure.
      failures = record.entry().cause().origin().isRepair() ? Math.max(failures, 1) : failures + 1;
    }
  }

  public int atLeast() {
    return failures;
  }

  boolean isExact() {
    return !inexact;
  }
}
