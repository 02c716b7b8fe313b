package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Purges successful executions early, and ensures that purging never causes a repeated call.
///
/// Three requests use the history to avoid a second call: creating a job with an existing ID,
/// replacing a job with a time at which it has already run, and a backfill. Purging therefore
/// leaves a *purge mark* for the job: the time up to which its successes may have been removed. The
/// three requests check the mark, which is kept until the purged history would have expired anyway.
/// If the whole job is purged and its ID was generated, only the retries of a client library need a
/// mark.
public final class EarlyPurgeTransitions {
  /// How long after a job's creation a request can arrive with the ID that a library generated.
  private static final Duration RETRY_WINDOW = IdempotencyKey.MAX_DELAY.plusMinutes(1);

  private EarlyPurgeTransitions() {}

  static Reply purge(HistoryCommand.PurgeSuccesses command, ApplyContext context) {
    int executions = 0;
    for (HistoryCommand.Recorded execution : command.executions()) {
      Job job = context.writer().job(execution.job());
      if (job != null && isPurgeable(job, execution, context)) {
        executions++;
        remove(job, execution, context);
      }
    }
    context.telemetry().purgedEarly(executions);
    return new Reply.Purged(executions);
  }

  /// Returns whether an execution that the leader selected can still be purged. It can't be purged
  /// if it was redelivered in the meantime, or if the job hasn't advanced past the execution's
  /// scheduled time. In the second case, only the recorded outcome prevents a second run at that
  /// time. A job is also kept during its `unique_for`, because duplicates return it.
  private static boolean isPurgeable(
      Job job, HistoryCommand.Recorded execution, ApplyContext context) {
    Instant due = execution.due();
    Instant next = job.status().isFinal() ? null : job.nextDue();
    return context.writer().outcome(job.number(), due) == Outcome.COMPLETED
        && execution.at().equals(context.writer().redeliveries().recordedAt(job.number(), due))
        && (next == null || due.isBefore(next))
        && due.isBefore(context.now())
        && !Uniqueness.isInWindow(job, context.now())
        && context.entry(job, due) == null
        // A purge would delete the records of all its children at once.
        && Stream.ofNullable(context.steps(job.number(), due))
            .noneMatch(records -> StepOperations.isDeletingObsoleteSteps(records, context));
  }

  private static void remove(Job job, HistoryCommand.Recorded execution, ApplyContext context) {
    EarlyPurgeStore.Writer store = context.writer().earlyPurge();
    store.removeExecution(job.number(), execution.due());
    Instant through = execution.at().isAfter(execution.due()) ? execution.at() : execution.due();
    boolean isOver =
        job.status() == JobStatus.COMPLETED
            && !job.spec().schedule().recurring()
            && !context.hasOpen(job.number());
    String fingerprint = isOver ? context.writer().fingerprint(job.number()) : null;
    boolean isRemoved = isOver && store.removeIfWithoutHistory(job);
    switch (isRemoved ? IdOrigin.of(fingerprint) : IdOrigin.CALLER) {
      case CALLER -> mark(job.id(), through, context);
      case LIBRARY -> markForRetries(job, through, context);
      case SERVER -> {}
    }
  }

  private static void mark(JobId id, Instant through, ApplyContext context) {
    Instant before = context.writer().earlyPurge().purgedThrough(id);
    if (!isPurged(through, before)) {
      context.writer().earlyPurge().mark(id, through);
    }
    if (before == null) {
      RequestRecords.charge(
          id.namespace(), RecordUsageStore.Kind.PURGE_MARK, null, through, context);
    }
  }

  private static void markForRetries(Job job, Instant through, ApplyContext context) {
    Instant expiry = job.createdAt().plus(RETRY_WINDOW);
    if (expiry.isAfter(context.now())) {
      context.writer().earlyPurge().markUntil(job.id(), through, expiry);
    }
  }

  private static boolean isPurged(Instant due, @Nullable Instant purgedThrough) {
    return purgedThrough != null && !due.isAfter(purgedThrough);
  }

  /// Returns the recorded outcome, or `COMPLETED` for a time whose record may have been purged.
  public static @Nullable Outcome presumedOutcome(
      @Nullable Outcome recorded, Instant due, @Nullable Instant purgedThrough) {
    return recorded == null && isPurged(due, purgedThrough) ? Outcome.COMPLETED : recorded;
  }

  /// Returns whether a job may have had an execution at `due` that was purged.
  static boolean mayHaveRun(JobId id, Instant due, ApplyContext context) {
    return isPurged(due, context.writer().earlyPurge().purgedThrough(id));
  }

  /// Returns a refusal if a new job would reuse the ID of a purged job, or null if the ID has no
  /// purge mark.
  static @Nullable Reply rejectionReason(JobId id, ApplyContext context) {
    Instant through = context.writer().earlyPurge().purgedThrough(id);
    return through == null
        ? null
        : Refusals.refused(
            Problem.Code.JOB_PURGED,
            ("job \"%s\" completed at %s and was purged early; to run it again,"
                    + " delete it first or use another id")
                .formatted(id, through));
  }
}
