package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.Cancellation;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionTransitions;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import io.scheduleddb.scheduler.statemachine.core.OneTimeOverlapTransitions;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Applies the verdict on an attempt, which is a call or a lease.
final class AttemptTransitions {
  private AttemptTransitions() {}

  /// Records an attempt whose entry has been removed, and applies its verdict.
  static void conclude(Job job, ExecutionCommand.RecordAttempt command, ApplyContext context) {
    SlotEntry entry = command.entry();
    Attempt attempt = command.attempt();
    if (command.verdict() instanceof Verdict.Leased(LeaseTerms terms)) {
      Leases.accepted(job, entry, attempt, terms, context);
      return;
    }
    context
        .writer()
        .record(
            entry.job(),
            entry.due(),
            context.has(LogFeature.RECEIVER_THROTTLING) ? attempt : attempt.withoutRetryAfter());
    context.deliveries().ended(job.spec().target().url(), attempt);
    context.counts().attemptEnded(job, attempt);
    if (attempt.result().errorType() != null) {
      LeaseCheckpoints.attemptEnded(entry, context);
    }
    String pause = pauseReason(job, command, context);
    if (pause == null) {
      apply(job, entry, command.verdict(), context);
    } else {
      applyAndPause(job, entry, command.verdict(), pause, context);
    }
  }

  private static void apply(Job job, SlotEntry entry, Verdict verdict, ApplyContext context) {
    switch (verdict) {
      case Verdict.Retry retry -> {
        Cancellation cancellation = Cancellation.of(job, entry, context.notes());
        if (cancellation == null) {
          retry(job, entry, retry, context);
        } else {
          ExecutionTransitions.end(job, entry, Outcome.CANCELLED, cancellation.reason(), context);
        }
      }
      case Verdict.Final(var outcome, var reason) ->
          ExecutionTransitions.end(job, entry, outcome, reason, context);
      case Verdict.Leased _ -> throw new IllegalStateException("a lease has no result yet");
    }
  }

  /// Applies a verdict that pauses the job. The job's other executions are suspended twice: the end
  /// of this one would start those that wait for it, and it can open new ones.
  private static void applyAndPause(
      Job before, SlotEntry ended, Verdict verdict, String reason, ApplyContext context) {
    boolean isLegacy = !context.has(LogFeature.EXECUTION_PHASES);
    Pause pause = HeldTimes.pause(before, null, context);
    if (isLegacy) {
      LegacyPauses.beforeFailure(before, context);
    } else if (canPause(before)) {
      PausedExecutions.suspend(before.with(pause), null, ended, context);
    }
    apply(before, ended, verdict, context);
    Job job = context.writer().job(ended.job());
    if (job == null || !canPause(job)) {
      return;
    }
    Job after =
        job.moved(JobStatus.PAUSED, job.nextDue(), context.now()).because(reason).with(pause);
    context.writer().update(job, after);
    if (isLegacy) {
      LegacyPauses.afterFailure(job, context);
      LegacyPauses.paused(after, context);
    } else {
      PausedExecutions.suspend(after, null, ended, context);
      if (pause != null) {
        HeldRetries.begin(after, null, context);
      }
    }
    NotificationTransitions.paused(after, ended.due(), context);
    context.effects().add(new Inbox.Message.PausedFor(after.id(), reason));
  }

  private static boolean canPause(Job job) {
    return !job.status().isFinal() && job.status() != JobStatus.PAUSED;
  }

  /// Returns why this attempt pauses the job, or null if it doesn't.
  private static @Nullable String pauseReason(
      Job job, ExecutionCommand.RecordAttempt command, ApplyContext context) {
    if (command.pauseJob()) {
      return "the receiver answered 410 Gone";
    }
    String failed =
        context.has(LogFeature.REWORDED_REASONS)
            ? " or more executions in a row have failed"
            : " or more occurrences in a row have failed";
    return command.verdict() instanceof Verdict.Final(Outcome outcome, _)
            && NotificationTransitions.isLastFailure(job, command.entry(), outcome)
        ? job.spec().policies().pauseAfterFailures() + failed
        : null;
  }

  private static void retry(Job job, SlotEntry entry, Verdict.Retry retry, ApplyContext context) {
    // Start later than the previous entry, so that the two entries never have the same sort key.
    Instant least = (entry.state() == LEASED ? context.now() : entry.at()).plusMillis(1);
    Instant at = retry.at().isBefore(least) ? least : retry.at();
    context.putNote(entry, ExecutionNote.AT_MOST_ONCE, null);
    QueueTickets.suspendForRetry(entry, context);
    context.executions().restore(job, entry, entry.attempt() + 1, new Timed(at));
    OneTimeOverlapTransitions.startNext(job, context);
    ExecutionTransitions.markInProgress(job, context);
    HeldRetries.retryStored(job, entry.due(), context);
  }
}
