package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Keeps the events that an execution has received before it started.
///
/// An execution that is withdrawn gets no outcome, so nothing would show that its events were never
/// seen. They move to the execution that takes its place. If there is none, it isn't withdrawn.
final class EarlyEvents {
  private EarlyEvents() {}

  /// Returns whether an execution has events, and no other steps.
  static boolean exist(Job job, @Nullable Instant due, ApplyContext context) {
    StepRecords records = due == null ? null : context.steps(job.number(), due);
    return records != null && records.state().hasOnlyEvents;
  }

  /// Returns why a job can't get the spec `after`, or null if it can.
  ///
  /// @param recipients the executions with events that the new spec would withdraw
  /// @param first the first instant of the new schedule, if it has any
  static @Nullable Problem conflict(
      Job job, List<Instant> recipients, JobSpec after, Instant first, ApplyContext context) {
    if (recipients.isEmpty()) {
      return null;
    }
    Instant due = recipients.getFirst();
    boolean canMove =
        recipients.size() == 1
            && !job.spec().schedule().recurring()
            && !after.schedule().recurring()
            && after.schedule().hasInstants()
            && (first.equals(due)
                || (context.entry(job, first) == null
                    && context.steps(job.number(), first) == null));
    return canMove
        ? null
        : Problem.of(
            Problem.Kind.CONFLICT,
            "the execution of job \"%s\" at %s has received an event, which this schedule would discard; let the execution start, or delete the job"
                .formatted(job.id(), due));
  }

  /// Moves the events of a withdrawn execution, if it has any, to the one that takes its place.
  static void move(Job job, Instant from, Instant to, ApplyContext context) {
    StepRecords records = from.equals(to) ? null : context.steps(job.number(), from);
    if (records != null && records.state().hasOnlyEvents) {
      records.moveTo(context.notes(), to);
    }
  }
}
