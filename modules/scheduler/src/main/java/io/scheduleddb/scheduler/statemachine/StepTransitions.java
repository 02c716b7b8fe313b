package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionEvents;
import io.scheduleddb.scheduler.statemachine.core.QueueTickets;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.LegacyWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import io.scheduleddb.scheduler.step.StepState;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What the end of an execution, and operations on its job, do to its parent, steps and children.
final class StepTransitions {
  private StepTransitions() {}

  static void ended(ExecutionEvents.Ended event, ApplyContext context) {
    Job job = context.writer().job(event.job());
    if (job != null) {
      // The next execution takes over, so the children of a superseded one must stop.
      endSteps(
          job, event.due(), event.isSuperseded() ? Outcome.CANCELLED : event.outcome(), context);
      notifyParent(job, event.due(), event.outcome(), event.reason(), context);
    }
  }

  /// Treats the open executions of a job as cancelled. Called before the job is deleted.
  static void deleting(Job job, List<SlotEntry> open, ApplyContext context) {
    open.forEach(entry -> endSteps(job, entry.due(), Outcome.CANCELLED, context));
    if (!open.isEmpty() || !job.status().isFinal()) {
      notifyParent(job, context.now(), Outcome.CANCELLED, "the job was deleted", context);
    }
  }

  private static void notifyParent(
      Job job, Instant due, Outcome outcome, @Nullable String reason, ApplyContext context) {
    ChildOutcomes.Parent parent = ChildOutcomes.changed(job, due, outcome, reason, context);
    if (parent != null) {
      StepRecords records = parent.records();
      List<StoredStep> groups =
          LegacyWaits.open(records.state()) != null
              ? records.openWaits()
              : parent.group() == null ? List.of() : List.of(parent.group());
      Suspensions.endCompleteGroups(records, groups, context);
    }
  }

  static void endSteps(Job job, Instant due, Outcome outcome, ApplyContext context) {
    StepRecords records =
        job.spec().target() instanceof Target.Worker ? context.steps(job.number(), due) : null;
    if (records == null) {
      return;
    }
    StepState state = records.state();
    records.abandonWaits(context.notes());
    context.writer().leases().waitDeadline(job.number(), due, null);
    state.isCompleted = outcome == Outcome.COMPLETED;
    records.save(context.notes());
    if (state.isCompleted && state.valueBytes + state.children + state.marks > 0) {
      StepOperations.deleteObsoleteSteps(job, records, context);
    } else if (outcome == Outcome.CANCELLED
        && StepOperations.mayHaveDescendants(records, context)) {
      StepOperations.cancelChildren(job, records, null, context);
    }
    boolean wasHeld = context.notes().note(job.number(), due, ExecutionNote.HELD_SINCE) != null;
    if (wasHeld) {
      context.putNote(job.number(), due, ExecutionNote.HELD_SINCE, null);
    }
    // Descendants that outlast it no longer wait for its resume or its key.
    if (outcome != Outcome.CANCELLED
        && (wasHeld || QueueTickets.holdsKey(job.spec(), context))
        && records.hasOpenDescendants()) {
      StepOperations.updateChildren(job, due, context);
    }
  }

  /// Returns why a job can't be replaced by `spec`, or null if it can.
  static @Nullable Problem replacementConflict(Job job, JobSpec spec, ReadContext context) {
    String handler = JobSchema.HANDLER.of(job.spec());
    boolean staysResumable =
        handler == null
            || (handler.equals(JobSchema.HANDLER.of(spec))
                && spec.policies().delivery() == job.spec().policies().delivery());
    for (SlotEntry entry : staysResumable ? List.<SlotEntry>of() : context.entries(job)) {
      if (StepRecords.stateOf(context.notes(), entry).hasProgress()
          && !(keepsHandler(job, entry, spec) && context.has(LogFeature.RESUMABLE_RULES))) {
        return Problem.of(
            Problem.Kind.CONFLICT,
            "the handler and delivery of job \"%s\" can't change, because its execution at %s has steps or has been suspended; cancel that execution, or let it finish"
                .formatted(job.id(), entry.due()));
      }
    }
    return childConflict(job, "changed", context.notes());
  }

  /// Returns whether an execution can continue with its handler, because the job's new one is for
  /// another execution.
  private static boolean keepsHandler(Job job, SlotEntry entry, JobSpec spec) {
    return spec.target() instanceof Target.Worker
        && spec.policies().delivery() == job.spec().policies().delivery()
        && (spec.schedule().recurring()
            || !spec.isDueAs(job.spec())
            || (job.nextDue() != null && !entry.due().equals(job.nextDue())));
  }

  /// Returns a problem if the job is a child, whose parent counts on its having one execution.
  static @Nullable Problem childConflict(Job job, String operation, NoteStore.Reader notes) {
    ParentLink link = StepRecords.parentOf(notes, job);
    return link == null
        ? null
        : Problem.of(
            Problem.Kind.CONFLICT,
            "job \"%s\" is a child job, so it can't be %s; retry, redeliver or cancel it instead"
                .formatted(job.id(), operation));
  }
}
