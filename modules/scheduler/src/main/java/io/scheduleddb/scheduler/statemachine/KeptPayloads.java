package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/// Keeps the steps of one execution from seeing the payloads of two requests.
///
/// A replacement that is meant for another execution copies the old payload to the executions that
/// have steps. A leased execution may be about to store its first step, so it gets a copy too, and
/// loses it if its lease ends without one. The handler needs no copy: it is part of [StepState].
final class KeptPayloads {

  private KeptPayloads() {}

  /// Called before `job` gets the spec `after`.
  ///
  /// @param hasNewTime whether the request schedules another execution
  static void keep(Job job, JobSpec after, boolean hasNewTime, ApplyContext context) {
    for (Instant due : needingCopy(job, after, hasNewTime, context)) {
      context.putNote(job.number(), due, ExecutionNote.PAYLOAD, payload(job));
      context.putNote(job.number(), due, ExecutionNote.KEPT_PAYLOAD, true);
    }
  }

  /// Returns the size of the copies that a replacement stores.
  static long addedBytes(JobSpec after, ApplyContext context) {
    Job job = context.writer().job(after.id());
    return job == null
        ? 0
        : needingCopy(job, after, !after.isDueAs(job.spec()), context).size()
            * StoredSize.ofInput("", payload(job));
  }

  private static String payload(Job job) {
    return Objects.requireNonNullElse(job.spec().target().payload(), "null");
  }

  private static List<Instant> needingCopy(
      Job job, JobSpec after, boolean hasNewTime, ApplyContext context) {
    if (!(job.spec().target() instanceof Target.Worker before)
        || !(after.target() instanceof Target.Worker target)
        || !(hasNewTime || !target.handler().equals(before.handler()))
        || !context.has(LogFeature.RESUMABLE_RULES)) {
      return List.of();
    }
    boolean differs = !Objects.equals(before.payload(), target.payload());
    // From now on, the payload of a one-time job is that of its new execution.
    if (!differs && after.schedule().recurring() && target.handler().equals(before.handler())) {
      return List.of();
    }
    return candidates(job, context).stream()
        .filter(due ->
            needsPayload(job.number(), due, after, context)
                || (differs && isLeased(job, due, context)))
        .filter(due -> context.notes().payload(job.number(), due) == null)
        .toList();
  }

  private static boolean isLeased(Job job, Instant due, ApplyContext context) {
    StoredLease lease = context.writer().leases().lease(job.number(), due);
    return lease != null && lease.phase().isOpen();
  }

  /// Returns the executions that may have steps, without reading the job's backlog. The last one of
  /// a one-time job can have failed, and continues with its steps if it is redelivered.
  private static List<Instant> candidates(Job job, ApplyContext context) {
    Set<Instant> dues = new TreeSet<>();
    context.writer().leases().ofJob(job.number()).forEach(lease -> dues.add(lease.due()));
    context.writer().redeliveries().started(job.number()).forEach(entry -> dues.add(entry.due()));
    if (job.spec().schedule() instanceof Schedule.Once once) {
      dues.add(once.due());
    }
    return List.copyOf(dues);
  }

  private static boolean needsPayload(long job, Instant due, JobSpec spec, ApplyContext context) {
    StepRecords records = context.steps(job, due);
    if (records == null || records.state().isCompleted) {
      return false;
    }
    StepState state = records.state();
    return state.hasSteps()
        || (state.hasProgress() && !state.handler.equals(JobSchema.HANDLER.of(spec)));
  }

  /// Called when a lease has ended. Returns whether its execution now gets the job's payload
  /// instead of the one that the lease had.
  static boolean leaseEnded(SlotEntry entry, ApplyContext context) {
    if (context.note(entry, ExecutionNote.KEPT_PAYLOAD) == null) {
      return false;
    }
    JobSpec spec = Objects.requireNonNull(context.writer().job(entry.job())).spec();
    boolean isNeeded = needsPayload(entry.job(), entry.due(), spec, context);
    if (!isNeeded) {
      discard(entry.job(), entry.due(), context);
    }
    return !isNeeded;
  }

  /// Gives an execution its job's payload again. The payload of a trigger stays.
  static void discard(long job, Instant due, ApplyContext context) {
    if (context.notes().note(job, due, ExecutionNote.KEPT_PAYLOAD) != null) {
      context.putNote(job, due, ExecutionNote.KEPT_PAYLOAD, null);
      context.putNote(job, due, ExecutionNote.PAYLOAD, null);
    }
  }
}
