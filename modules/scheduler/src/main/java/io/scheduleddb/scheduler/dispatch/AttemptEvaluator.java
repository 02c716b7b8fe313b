package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.leader.BudgetPlanner;
import io.scheduleddb.scheduler.leader.DeliveryPauseWatch;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import java.time.Duration;
import java.time.Instant;

/// Turns a finished call into an attempt and decides whether it is retried.
public record AttemptEvaluator(
    LeaderContext context,
    RetryRules retries,
    Telemetry.Deliveries telemetry,
    DeliveryPauseWatch deliveryPause,
    FailureReporter failures,
    BudgetPlanner planner) {

  private static final int ACCEPTED = 202;
  private static final int UNAVAILABLE = 503;

  /// Returns the attempt for a finished call and updates the metrics, even if the call belongs to
  /// an earlier epoch.
  Attempt attempt(Inbox.Message.Ended call) {
    InFlightAttempt flight = call.flight();
    Attempt.Result result = call.result();
    Attempt attempt =
        new Attempt(
            flight.entry().attempt(),
            call.node() == null ? context.options().node() : call.node(),
            flight.fence(),
            Duration.between(flight.entry().at(), result.startedAt()),
            result,
            flight.waited(),
            null,
            new AttemptDiagnostics(
                context.traces().id(flight.job(), flight.entry().due(), flight.entry().attempt()),
                null));
    if (deliveryPause.state().heldBack(flight.entry().at())) {
      telemetry.attemptedAfterPause(attempt);
    } else {
      telemetry.attempted(attempt);
    }
    return attempt;
  }

  /// Returns the command that records an attempt of the current epoch. A call that a newer
  /// execution has aborted ends as cancelled, unless it had reached a final result of its own.
  ExecutionCommand.RecordAttempt evaluate(Inbox.Message.Ended call, Attempt attempt, Instant now) {
    InFlightAttempt flight = call.flight();
    Attempt.Result result = call.result();
    LeaseTerms lease = flight.job().spec().target().lease();
    Verdict verdict =
        lease != null && result.httpStatus() == ACCEPTED && result.errorType() == null
            ? new Verdict.Leased(lease)
            : retries.verdict(flight.job().spec(), flight.entry(), result, call.sent());
    String abortReason = context.jobLocks().calls().abortReason(flight.entry());
    if (abortReason != null
        && (verdict instanceof Verdict.Retry || result.errorType() == ErrorType.CANCELLED)) {
      verdict = new Verdict.Final(Outcome.CANCELLED, abortReason);
    }
    failures.ended(flight.job(), flight.entry(), attempt, verdict, now);
    planner.called(flight.job(), result.errorType() != null);
    throttleQueue(flight.job().spec(), result);
    return new ExecutionCommand.RecordAttempt(
        flight.entry(),
        verdict instanceof Verdict.Retry && planner.left().isLow()
            ? attempt.withoutExcerpt()
            : attempt,
        verdict,
        RetryRules.isGone(result, verdict));
  }

  /// Throttles the job's queue or key if the receiver responded with `Retry-After`, because the
  /// receiver would reject their other calls, too.
  private void throttleQueue(JobSpec spec, Attempt.Result result) {
    Duration requestedDelay = result.retryAfter();
    boolean isThrottled =
        result.httpStatus() == ThrottledReceivers.TOO_MANY_REQUESTS
            || result.httpStatus() == UNAVAILABLE;
    if (spec.placement().isNamed()
        && requestedDelay != null
        && requestedDelay.isPositive()
        && isThrottled) {
      context
          .commandSender()
          .sendOnce(
              ThrottledReceivers.hold(spec.placement(), false, result.endedAt(), requestedDelay));
    }
  }
}
