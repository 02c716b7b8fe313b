package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.step.Followers;
import io.scheduleddb.scheduler.step.HolderLink;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.Objects;

/// Passes the unique key of a child that was cancelled with its parent or group to its [Followers].
/// Their own parents still want the work, so the first runs, and the others follow that one.
final class KeyTakeover {
  private KeyTakeover() {}

  /// Moves the first follower of a job on, and returns false if it must take the job's outcome.
  static boolean moveNext(long number, ApplyContext context) {
    Followers followers = new Followers(number);
    List<Long> first = followers.first(context.notes(), 1);
    Job child = first.isEmpty() ? null : context.writer().job(first.getFirst());
    if (child == null || !context.hasOpen(child.number()) || !wasAbandoned(number, context)) {
      return false;
    }
    Job successor = ChildKeys.nextHolder(child, context);
    // During its `unique_for`, the cancelled job still holds the key.
    if ((successor != null && successor.number() == number)
        || ChildKeys.redeliveryConflict(child, context) != null) {
      return false;
    }
    followers.remove(context.notes(), child.number());
    if (successor != null) {
      ChildKeys.link(child, successor, context);
      return true;
    }
    ChildKeys.take(child, context);
    ChildUpdates.update(
        child,
        Objects.requireNonNull(StepRecords.parentOf(context.notes(), child)),
        ((Schedule.Once) child.spec().schedule()).due(),
        context);
    context.events().publish(context);
    return true;
  }

  private static boolean wasAbandoned(long number, ApplyContext context) {
    Job holder = context.writer().job(number);
    return holder != null
        && holder.status() == JobStatus.CANCELLED
        && !context.hasOpen(number)
        && !HolderLink.exists(context.notes(), number)
        && holder.spec().schedule() instanceof Schedule.Once once
        && context.notes().note(number, once.due(), ExecutionNote.ABANDONED) != null;
  }
}
