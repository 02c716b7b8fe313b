package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.statemachine.core.Refusals;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates, cancels and deletes jobs.
final class JobTransitions {
  private JobTransitions() {}

  static Reply create(JobCommand.CreateJob create, ApplyContext context) {
    Reply repeated = NewJobs.repeatedRequestReply(create, context);
    if (repeated != null) {
      NewJobs.remember(create, repeated, context);
      return repeated;
    }
    return GraphTransitions.withLinks(
        create.spec(),
        null,
        context,
        (spec, _) -> {
          Reply rejectionReason =
              NamespaceLimits.rejectionReason(spec.id().namespace(), 1, context);
          return rejectionReason != null
              ? rejectionReason
              : NewJobs.store(create.with(spec), context);
        });
  }

  static Reply cancel(JobCommand.CancelJob cancel, ApplyContext context) {
    Job job = context.writer().job(cancel.id());
    if (job == null) {
      return Refusals.notFound(cancel.id());
    }
    return cancel(job, cancel.reason(), cancel.inFlight(), cancel.passed(), context);
  }

  /// @param inFlight as in [ExecutionPhase#of]
  /// @param passed the scheduled times that have passed without an entry
  static Reply cancel(
      Job job,
      @Nullable String reason,
      @Nullable List<Instant> inFlight,
      List<Instant> passed,
      ApplyContext context) {
    Reply refusal = cancelRefusal(job, context);
    if (refusal != null) {
      return refusal;
    }
    if (job.status() == JobStatus.CANCELLED) {
      return new Reply.Cancelled(job, context.hasOpen(job.number()));
    }
    DependencyTransitions.cancelling(job, reason, context);
    boolean open = CancellationTransitions.cancelAll(job, inFlight, reason, context);
    if (job.status() == JobStatus.PAUSED && job.nextDue() != null && !hasNext(job, open, context)) {
      context.executions().pass(job.number(), job.nextDue(), Outcome.CANCELLED, reason);
    }
    settlePassed(job, reason, passed, context);
    Job after =
        job.moved(JobStatus.CANCELLED, null, context.now())
            .because(reason)
            .withHealth(job.healthRecord().restarted());
    context.writer().update(job, after);
    IncidentTransitions.jobEnded(job, context);
    return new Reply.Cancelled(after, open);
  }

  /// Returns why a job can't be cancelled, or null if it can. A cancellation may be repeated.
  static @Nullable Reply cancelRefusal(Job job, ReadContext context) {
    return job.status() != JobStatus.CANCELLED && CancellationTransitions.isOver(job, context)
        ? Refusals.refused(
            Problem.Code.JOB_FINISHED,
            "job \"" + job.id() + "\" has already finished with status " + job.status().text())
        : null;
  }

  /// Returns whether the job's next execution has an entry, which will record its outcome. In the
  /// first format, any entry of the job counts.
  private static boolean hasNext(Job job, boolean open, ApplyContext context) {
    return context.has(LogFeature.PAUSE_OUTCOMES)
        ? context.entry(job, job.nextDue()) != null
        : open;
  }

  /// Cancels the executions that became due during an outage and never got an entry.
  private static void settlePassed(
      Job job, @Nullable String reason, List<Instant> passed, ApplyContext context) {
    Instant newest = job.nextDue();
    if (newest != null && job.status() != JobStatus.PAUSED) {
      passed.stream()
          .filter(due -> due.isAfter(newest) && !due.isAfter(context.now()))
          .forEach(due -> context.executions().pass(job.number(), due, Outcome.CANCELLED, reason));
    }
  }

  static Reply delete(JobCommand.DeleteJob delete, ApplyContext context) {
    Job job = context.writer().job(delete.id());
    Reply refusal = deleteRefusal(delete.id(), job, context);
    if (refusal != null) {
      return refusal;
    }
    context.writer().earlyPurge().unmark(delete.id());
    if (job == null) {
      return new Reply.Deleted();
    }
    List<SlotEntry> open = context.entries(job);
    StepTransitions.deleting(job, open, context);
    FollowerOutcomes.losingKey(job, context);
    for (SlotEntry entry : open) {
      context.effects().add(new Inbox.Message.Removed(entry));
      QueueTicketTransitions.leave(entry, context);
    }
    DependencyTransitions.deleting(job, context);
    CalendarTransitions.unmark(job, context);
    context.writer().delete(job);
    IncidentTransitions.jobEnded(job, context);
    return new Reply.Deleted();
  }

  /// Returns a refusal if an ID has neither a job nor a purge mark to delete, or null.
  static @Nullable Reply deleteRefusal(JobId id, @Nullable Job job, ReadContext context) {
    return job == null && context.store().earlyPurge().purgedThrough(id) == null
        ? Refusals.notFound(id)
        : null;
  }
}
