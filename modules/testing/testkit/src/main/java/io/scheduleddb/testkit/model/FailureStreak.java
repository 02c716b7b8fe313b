package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.Reply;
import org.jspecify.annotations.Nullable;

/// A lower bound on the number of a recurring job's consecutive failures, and whether that bound is
/// exact.
///
/// Failed attempts are visible in the log, so they give the lower bound. Missed executions may
/// count as failures, too, but the model can't count them: whether they count depends on timing,
/// and an execution can expire in a queue without any command in the log. A streak that may contain
/// a missed execution is therefore inexact.
public final class FailureStreak {
  private int failures;
  private boolean inexact;

  /// Returns the outcome of the execution that `logged` ended, or null if it ended none.
  public static @Nullable Outcome outcome(LoggedCommand logged) {
    if (!(logged.reply() instanceof Reply.Done)) {
      return null;
    }
    return switch (logged.command()) {
      case ExecutionCommand.RecordAttempt(_, _, Verdict.Final end, _) -> end.outcome();
      case ExecutionCommand.SkipExecutions skip -> skip.outcome();
      default -> null;
    };
  }

  /// Returns whether `logged` ended an execution with an attempt that failed.
  public static boolean isFailedAttempt(LoggedCommand logged) {
    Outcome outcome = outcome(logged);
    return logged.command() instanceof ExecutionCommand.RecordAttempt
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
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && isFailedAttempt(logged)) {
      // A redelivery that fails again doesn't lengthen the streak.
      failures =
          record.entry().cause().origin().isRedeliveryOrBackfill()
              ? Math.max(failures, 1)
              : failures + 1;
    }
  }

  public int atLeast() {
    return failures;
  }

  boolean isExact() {
    return !inexact;
  }
}
