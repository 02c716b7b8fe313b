package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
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
  private int maxSuperseded;

  /// The failures before the success of an older run, which may not have ended them.
  private int maxCarried;

  /// The latest scheduled time that has certainly failed since the job last recovered.
  private Instant latestFailed = Instant.MIN;

  /// The scheduled times of the executions whose last attempt was to be retried.
  private final NavigableSet<Instant> retried = new TreeSet<>();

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

  /// Returns whether `logged` ends a redelivery or backfill.
  public static boolean isRepetition(LoggedCommand logged) {
    return entry(logged).cause().origin().isRedeliveryOrBackfill();
  }

  /// Returns whether the success in `logged` repeats a run from before one that has failed.
  public boolean isOlderThanFailure(LoggedCommand logged) {
    return isRepetition(logged) && entry(logged).due().isBefore(latestFailed);
  }

  /// Returns whether the streak may contain failures whose scheduled times the model doesn't know.
  public boolean hasUncertainFailures() {
    return inexact || maxSuperseded > 0;
  }

  private static SlotEntry entry(LoggedCommand logged) {
    return switch (logged.command()) {
      case ExecutionCommand.RecordAttempt record -> record.entry();
      case ExecutionCommand.SkipExecutions skip -> skip.entry();
      default -> throw new IllegalArgumentException("no outcome: " + logged);
    };
  }

  private void succeeded(LoggedCommand logged) {
    boolean isOlder = isOlderThanFailure(logged);
    if (isOlder || (isRepetition(logged) && hasUncertainFailures())) {
      maxCarried += failures;
    } else {
      maxCarried = 0;
      maxSuperseded = 0;
      inexact = false;
    }
    latestFailed = isOlder ? latestFailed : Instant.MIN;
    failures = 0;
  }

  private void failedAt(Instant due) {
    latestFailed = due.isAfter(latestFailed) ? due : latestFailed;
  }

  void log(LoggedCommand logged) {
    Outcome outcome = outcome(logged);
    followRetries(logged);
    if (outcome == Outcome.COMPLETED) {
      succeeded(logged);
    } else if (outcome == Outcome.MISSED || outcome == Outcome.UNKNOWN) {
      inexact = true;
    }
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && isFailedAttempt(logged)) {
      failedAt(record.entry().due());
      // A redelivery that fails again doesn't lengthen the streak.
      failures =
          record.entry().cause().origin().isRedeliveryOrBackfill()
              ? Math.max(failures, 1)
              : failures + 1;
    }
  }

  private void followRetries(LoggedCommand logged) {
    if (!(logged.reply() instanceof Reply.Done)) {
      return;
    }
    switch (logged.command()) {
      case ExecutionCommand.RecordAttempt(var entry, _, Verdict.Retry _, _) ->
          retried.add(entry.due());
      case ExecutionCommand.RecordAttempt record -> retried.remove(record.entry().due());
      case ExecutionCommand.SkipExecutions skip when isExpiredRetry(skip) -> {
        if (retried.remove(skip.entry().due())) {
          failures++;
          failedAt(skip.entry().due());
        }
      }
      case ExecutionCommand.SkipExecutions skip when skip.outcome() == Outcome.FAILED ->
          maxSuperseded += retried.remove(skip.entry().due()) ? 1 : 0;
      case ExecutionCommand.ReplaceExecutions replace -> {
        Set<Instant> ended = retried.headSet(replace.entry().due());
        maxSuperseded +=
            replace.entry().cause().origin() == SlotEntry.Origin.SCHEDULED ? ended.size() : 0;
        ended.retainAll(replace.inFlight());
      }
      default -> {}
    }
  }

  private static boolean isExpiredRetry(ExecutionCommand.SkipExecutions skip) {
    return skip.outcome() == Outcome.FAILED
        && String.valueOf(skip.reason()).contains("retry.max_age passed");
  }

  /// Returns an upper bound on further failures: retries that the next scheduled time has ended,
  /// and failures before the success of an older run. They count toward notifications, but not
  /// toward `pause_after_failures`.
  public int maxSuperseded() {
    return maxSuperseded + maxCarried;
  }

  public int atLeast() {
    return failures;
  }

  boolean isExact() {
    return !inexact;
  }
}
