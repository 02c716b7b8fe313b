package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
/// Applies the verdict on an attempt, which is a call or a lease.

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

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
    if (context.has(LogFeature.STATISTICS)) {
      context.writer().statistics().count(job.number(), context.now(), attempt);
    }
    String pause = pauseReason(job, command, context);
    if (pause != null) {
      ParkedExecutions.skipParked(job, context);
      QueueTicketTransitions.skipWaiting(job, null, context);
    }
    switch (command.verdict()) {
      case Verdict.Retry retry when job.status() != JobStatus.CANCELLED ->
          retry(job, entry, retry, context);
      case Verdict.Retry _ ->
          ExecutionTransitions.end(job, entry, Outcome.CANCELLED, job.reason(), context);
      case Verdict.Leased _ -> throw new IllegalStateException("a lease has no result yet");
      case Verdict.Final verdict ->
          ExecutionTransitions.end(job, entry, verdict.outcome(), verdict.reason(), context);
    }
    if (pause != null) {
      pause(entry, pause, context);
    }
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
            && NotificationTransitions.isLastFailure(job, command.entry(), outcome, context)
        ? job.spec().policies().pauseAfterFailures() + failed
        : null;
  }

  private static void retry(Job job, SlotEntry entry, Verdict.Retry retry, ApplyContext context) {
    // Start later than the previous entry, so that the two entries never have the same sort key.
    Instant least = (entry.state() == LEASED ? context.now() : entry.at()).plusMillis(1);
    Instant at = retry.at().isBefore(least) ? least : retry.at();
    QueueTickets.suspendForRetry(entry, context);
    context.executions().restore(job, entry, entry.attempt() + 1, new Timed(at));
    OneTimeOverlapTransitions.startNext(job, context);
    ExecutionTransitions.markInProgress(job, context);
  }

  /// Pauses the job of an execution that has just ended. Removes the entry of the job's next
  /// execution, unless that may have started.
  private static void pause(SlotEntry ended, String reason, ApplyContext context) {
    long number = ended.job();
    Job job = context.writer().job(number);
    if (job == null || job.status().isFinal() || job.status() == JobStatus.PAUSED) {
      return;
    }
    Instant next = job.nextDue();
    SlotEntry entry = context.entry(job, next);
    if (entry != null
        && !entry.cause().origin().isRedeliveryOrBackfill()
        // Keep an entry that is waiting for a retry. Such an entry belongs to the job's next
        // execution only if the job is a one-time job that was replaced.
        && (entry.attempt() == 1 || !context.has(LogFeature.PAUSE_KEEPS_PROGRESS))
        && entry.at().isAfter(context.now())
        // The report of a callback doesn't lock the job, so the leader may be starting the call.
        && !(job.spec().target() instanceof Target.Http http
            && http.lease() != null
            && GrantTransitions.mayHaveBegun(entry, context))
        && !GrantTransitions.mayHaveStarted(entry, context)) {
      context.executions().remove(entry);
    }
    PauseTransitions.missUnblocked(job, null, context);
    Job after = job.moved(JobStatus.PAUSED, next, context.now()).because(reason).with(null);
    context.writer().update(job, after);
    OneTimeOverlapTransitions.paused(after, context);
    NotificationTransitions.paused(after, ended.due(), context);
    context.effects().add(new Inbox.Message.PausedFor(after.id(), reason));
  }
}
