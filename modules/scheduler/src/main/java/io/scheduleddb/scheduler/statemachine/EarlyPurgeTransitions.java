package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Declarations;
import io.scheduleddb.api.job.IdOrigin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.PurgeStage;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.scheduler.statemachine.PurgePins.Purge;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Purges history early, and ensures that purging never causes a repeated call.
///
/// Three requests use the history to avoid a second call: creating a job with an existing ID,
/// replacing a job with a time at which it has already run, and a backfill. Purging therefore
/// leaves a *purge mark* for the job: the time up to which its executions may have been removed.
/// The three requests check the mark, which is kept until the purged history would have expired
/// anyway. If the whole job is purged and its ID was generated, only the retries of a client
/// library need a mark. An outbox can retry for as long as a caller, until it confirms that its row
/// is gone; see [ConfirmedRows].
public final class EarlyPurgeTransitions {
  /// How long after a job's creation a request can arrive with the ID that a library generated.
  static final Duration RETRY_WINDOW = IdempotencyKey.MAX_DELAY.plusMinutes(1);

  private EarlyPurgeTransitions() {}

  static Reply purge(
      PurgeStage stage, List<HistoryCommand.Recorded> selected, ApplyContext context) {
    int executions = 0;
    for (HistoryCommand.Recorded execution : selected) {
      Job job = context.writer().job(execution.job());
      if (job != null && purge(stage, job, execution, context)) {
        executions++;
      }
    }
    if (stage.removesExecutions()) {
      context.telemetry().purgedEarly(executions);
    }
    return new Reply.Purged(executions);
  }

  private static boolean purge(
      PurgeStage stage, Job job, HistoryCommand.Recorded execution, ApplyContext context) {
    Instant due = execution.due();
    return switch (stage) {
      case EARLIER_OUTPUT -> OutputPurge.earlier(job.number(), due, context) > 0;
      case SUCCESSES, CANCELLATIONS -> {
        Outcome outcome = selectedOutcome(stage, execution, context);
        boolean isPurgeable =
            outcome != null && !new PurgePins(context).keeps(Purge.EARLY, job, due, outcome);
        if (isPurgeable) {
          remove(job, execution, stage, context);
        }
        yield isPurgeable;
      }
      case LAST_LOGS ->
          selectedOutcome(stage, execution, context) != null
              && OutputPurge.last(ExecutionNote::log, job.number(), due, context) > 0;
      case LAST_TRACES ->
          selectedOutcome(stage, execution, context) != null
              && OutputPurge.last(ExecutionNote::stackTrace, job.number(), due, context) > 0;
    };
  }

  /// Returns the outcome of a selected execution. Returns null if the stage doesn't apply to it, or
  /// if the execution was redelivered after its selection.
  static @Nullable Outcome selectedOutcome(
      PurgeStage stage, HistoryCommand.Recorded execution, ApplyContext context) {
    Outcome outcome = context.writer().outcome(execution.job(), execution.due());
    boolean isUnchanged =
        outcome != null
            && stage.appliesTo(outcome)
            && execution
                .at()
                .equals(
                    context.writer().redeliveries().recordedAt(execution.job(), execution.due()));
    return isUnchanged ? outcome : null;
  }

  /// Returns whether a job stays as a marker when it is purged, early or after its retention.
  static boolean leavesDeclarationMarker(Job job, ApplyContext context) {
    return Declarations.needsMarker(job) && context.has(LogFeature.DECLARATION_MARKERS);
  }

  private static void remove(
      Job job, HistoryCommand.Recorded execution, PurgeStage stage, ApplyContext context) {
    EarlyPurgeStore.Writer store = context.writer().earlyPurge();
    store.removeExecution(job.number(), execution.due());
    boolean isOver = PurgePins.isOver(job, stage, context);
    IdOrigin origin = isOver ? PurgePins.origin(job, context) : IdOrigin.CALLER;
    boolean isRemoved =
        isOver && store.removeIfWithoutHistory(job, leavesDeclarationMarker(job, context));
    switch (isRemoved ? origin : IdOrigin.CALLER) {
      case CALLER -> mark(job, execution, context);
      case LIBRARY -> markForRetries(job, through(execution, context), context);
      case SERVER -> {}
    }
  }

  /// Returns the time up to which a mark must cover an execution.
  private static Instant through(HistoryCommand.Recorded execution, ApplyContext context) {
    Instant due = execution.due();
    return due.isAfter(execution.at()) && due.isBefore(context.now()) ? due : execution.at();
  }

  /// Leaves the lasting mark for an execution that is being purged.
  static void mark(Job job, HistoryCommand.Recorded execution, ApplyContext context) {
    mark(job.id(), through(execution, context), context);
  }

  static void mark(JobId id, Instant through, ApplyContext context) {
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
  static @Nullable Outcome presumedOutcome(
      @Nullable Outcome recorded, Instant due, @Nullable Instant purgedThrough) {
    return recorded == null && isPurged(due, purgedThrough) ? Outcome.COMPLETED : recorded;
  }

  /// Returns whether a job may have had an execution at `due` that was purged.
  static boolean mayHaveRun(JobId id, Instant due, ReadContext context) {
    return isPurged(due, context.store().earlyPurge().purgedThrough(id));
  }

  /// Returns a refusal if a new job would reuse the ID of a purged job, or null if the ID has no
  /// purge mark.
  static @Nullable Reply rejectionReason(JobId id, ReadContext context) {
    Instant through = context.store().earlyPurge().purgedThrough(id);
    return through == null
        ? null
        : Refusals.refused(
            Problem.Code.JOB_PURGED,
            ("job \"%s\" ended at %s and was purged early; to run it again,"
                    + " delete it first or use another id")
                .formatted(id, through));
  }
}
