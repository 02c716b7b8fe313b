package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Attempt.Result;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.simulation.Exemption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/// An execution fails permanently only when its retry policy allows no more attempts: it has
/// reached the maximum number of attempts or the maximum age, or its result isn't retryable. Under
/// `until_next_execution`, a recurring job may also give up after [#QUICK] attempts or when its
/// next execution is near, and its retries never delay the next execution.
final class TriedForLongEnough extends Promise {
  /// The number of initial attempts that are made in quick succession.
  private static final int QUICK = 5;

  /// The next due time that each job last advanced to, unless a later command may have changed it.
  private final Map<JobHistory, Instant> advancedTo = new HashMap<>();

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (!(logged.reply() instanceof Reply.Stale)) {
      switch (logged.command()) {
        case ExecutionCommand.AdvanceJob(_, _, Instant next) when next != null ->
            advancedTo.put(history, next);
        case ExecutionCommand.SkipExecutions skip
            when skip.nextDue() != null && skip.entry().due().equals(advancedTo.get(history)) ->
            advancedTo.put(history, skip.nextDue());
        case QueueCommand.Enqueue enqueue when !enqueue.entry().isFirst() -> {}
        case ExecutionCommand.RecordAttempt _,
            SlotCommand.ClaimCall _,
            ManualRunCommand.RetryJob _ -> {}
        default -> advancedTo.remove(history);
      }
    }
    if (logged.command() instanceof ExecutionCommand.RecordAttempt record
        && logged.reply() instanceof Reply.Done) {
      switch (record.verdict()) {
        case Verdict.Leased _ -> {} // The attempt has no result yet.
        case Verdict.Final(Outcome outcome, _)
            when outcome == Outcome.FAILED || outcome == Outcome.TIMEOUT ->
            check(
                mayEnd(record, history), "retries ended before the policy allows", record, history);
        case Verdict.Final _ -> {}
        case Verdict.Retry(Instant at) ->
            check(
                !delaysNextExecution(at, logged.time(), record, history),
                "a retry would delay the next occurrence",
                record,
                history);
      }
    }
  }

  private static boolean mayEnd(ExecutionCommand.RecordAttempt record, JobHistory history) {
    Result result = record.attempt().result();
    JobSpec spec = history.specOf(record.attempt());
    RetryPolicy policy = spec.retry();
    // No history lasts as long as the hour for which a 404 is retried.
    boolean isTransient =
        ((result.httpStatus() == 404 && !spec.id().isNotification())
                || (result.httpStatus() == 401 && spec.target().proof().oauth() != null))
            && policy.on().causes().contains(RetryOn.USUAL);
    boolean isFinal =
        !(isTransient
                || policy
                    .on()
                    .includes(Objects.requireNonNull(result.errorType()), result.httpStatus()))
            || history.spec().policies().delivery() == Guarantee.AT_MOST_ONCE;
    int failures = history.attempts().failures(record);
    int made = record.attempt().number() - record.entry().cause().before();
    boolean mayEndEarly =
        policy.stopsAtNextExecution()
            && history.recurring()
            && !record.entry().cause().origin().isRedeliveryOrBackfill();
    return isFinal
        || failures >= policy.maxAttempts()
        || policy.maxAttempts() == 1
        || policy.maxAge() != null
        || (mayEndEarly
            && (made >= QUICK
                || isNear(result, policy.backoff(failures), history)
                || history.exemptions().covers(record.entry().due(), Exemption.SCHEDULE_CHANGED)));
  }

  private static boolean isNear(Result result, Duration backoff, JobHistory history) {
    Duration retryAfter = result.retryAfter();
    Duration delay = retryAfter == null || retryAfter.compareTo(backoff) < 0 ? backoff : retryAfter;
    Instant next = history.dues().after(result.endedAt().minus(history.jitterOffset()));
    return next != null && !next.plus(history.jitterOffset()).isAfter(result.endedAt().plus(delay));
  }

  /// Returns whether a retry at `at` would delay the job's next execution. Returns false if that
  /// execution is already deferred, or was already due at `reportedAt`. `reportedAt` is when the
  /// leader received the result, which can be later than the end of the call if another node made
  /// the call.
  private boolean delaysNextExecution(
      Instant at, Instant reportedAt, ExecutionCommand.RecordAttempt record, JobHistory history) {
    Instant due = history.nextAfter(record.entry().due());
    // An execution that is already due stays when a calendar excludes it, if an earlier leader may
    // have delivered it.
    Instant stored = advancedTo.get(history);
    if (stored != null && stored.isAfter(record.entry().due()) && history.mayBeExcluded(stored)) {
      due = stored;
    }
    // Jobs are rescheduled some time after their calendar changes. Until then, a job doesn't know
    // about an execution that the calendar no longer excludes.
    if (due == null || history.mayBeExcluded(due)) {
      return false;
    }
    Instant next = due.plus(history.jitterOffset());
    return history.specOf(record.attempt()).retry().stopsAtNextExecution()
        && history.recurring()
        && !history
            .exemptions()
            .covers(
                record.entry().due(),
                Exemption.SCHEDULE_CHANGED,
                Exemption.JOB_CANCELLED,
                Exemption.AHEAD_OF_TRIGGER)
        // Nothing waits for a redelivery, and a paused job has no next execution.
        && !record.entry().cause().origin().isRedeliveryOrBackfill()
        && !history.lifecycle().wasPausedSince(record.attempt().fence())
        && history.spec().bounds().maxOccurrences() == 0
        && history.spec().policies().overlap() != Overlap.ALLOW
        // A deferred execution precedes `due` if a calendar has excluded it.
        && !history.deviations().isAnyDeferred(record.entry().due(), due)
        && next.isAfter(reportedAt)
        && next.isAfter(record.attempt().result().endedAt())
        && !at.isBefore(next);
  }
}
