package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps the events that an execution has received before it started.
///
/// An execution that is withdrawn gets no outcome, so nothing would show that its events were never
/// seen. They move to the execution that takes its place. If there is none, it isn't withdrawn.
///
/// A one-time job has no scheduled time while it waits for predecessors. Its events are then stored
/// under [DependentRun#ONCE], and move to the execution with which the wait ends.
final class EarlyEvents {
  private EarlyEvents() {}

  /// Returns whether an execution has events, and no other steps.
  static boolean exist(Job job, @Nullable Instant due, ReadContext context) {
    StepRecords records = due == null ? null : context.steps(job.number(), due);
    return records != null && records.state().hasOnlyEvents;
  }

  /// Returns where a job keeps its events after it was replaced.
  static Instant destination(JobCommand.CreateJob replacement) {
    return replacement.spec().schedule().hasInstants() ? replacement.firstDue() : DependentRun.ONCE;
  }

  /// Returns why a job can't get the spec `after`, or null if it can.
  ///
  /// @param recipients the executions with events that the new spec would withdraw
  /// @param first the [#destination] under the new schedule
  static @Nullable Problem conflict(
      Job job, List<Instant> recipients, JobSpec after, Instant first, ReadContext context) {
    if (recipients.isEmpty()) {
      return null;
    }
    Instant due = recipients.getFirst();
    boolean canMove =
        recipients.size() == 1
            && !job.spec().schedule().recurring()
            && !after.schedule().recurring()
            && (after.schedule().hasInstants()
                || (after.schedule() instanceof Schedule.After && context.keepsEarlyEvents()))
            && (first.equals(due)
                || (context.entry(job, first) == null
                    && context.steps(job.number(), first) == null));
    return canMove
        ? null
        : Problem.of(
            Problem.Kind.CONFLICT,
            "the execution of job \"%s\"%s has received an event, which this schedule would discard; let the execution start, or delete the job"
                .formatted(job.id(), due.equals(DependentRun.ONCE) ? "" : " at " + due));
  }

  /// Moves the events of a withdrawn execution, if it has any, to the one that takes its place.
  static void move(Job job, Instant from, Instant to, ApplyContext context) {
    StepRecords records = from.equals(to) ? null : context.steps(job.number(), from);
    if (records != null && records.state().hasOnlyEvents) {
      records.moveTo(context.notes(), to);
    }
  }

  /// Gives the events of a one-time job that stops waiting for predecessors to its execution.
  static void waitEnds(Job job, Instant execution, ApplyContext context) {
    moveWithWait(job, DependentRun.ONCE, execution, context);
  }

  /// Takes back the events of a skipped execution whose one-time job waits again.
  static void waitResumes(Job job, Instant skipped, ApplyContext context) {
    moveWithWait(job, skipped, DependentRun.ONCE, context);
  }

  private static void moveWithWait(Job job, Instant from, Instant to, ApplyContext context) {
    if (!job.spec().schedule().recurring()
        && exist(job, from, context)
        && context.steps(job.number(), to) == null
        && context.keepsEarlyEvents()) {
      move(job, from, to, context);
    }
  }
}
