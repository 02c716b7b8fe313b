package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.GrantTransitions;
import io.scheduleddb.scheduler.statemachine.queue.QueueTicketTransitions;
import io.scheduleddb.scheduler.step.PendingCancellation;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;

/// Stops a child that is about to start before the cancellation or the pause of an ancestor has
/// reached it.
final class ChildStarts {

  private ChildStarts() {}

  /// Queues an execution, unless it is such a child or its job is paused. The dispatcher then sends
  /// this command instead of making the call, because only it knows that no call is in flight.
  static Reply enqueue(QueueCommand.Enqueue enqueue, ApplyContext context) {
    SlotEntry entry = enqueue.entry();
    Job job = context.writer().job(entry.job());
    boolean isStopped =
        job != null
            && (job.status() == JobStatus.PAUSED
                || job.spec().labels().containsKey(ParentLink.LABEL))
            && GrantTransitions.isUnder(enqueue.fence(), entry, context)
            && entry.equals(context.entry(job, entry.due()))
            && (PausedExecutions.stop(job, entry, enqueue.nextDue(), context)
                || stop(job, entry, context));
    return isStopped ? new Reply.Done() : QueueTicketTransitions.enqueue(enqueue, context);
  }

  /// Cancels or holds an execution that isn't running if it is such a child, and returns whether it
  /// did.
  static boolean stop(Job job, SlotEntry entry, ApplyContext context) {
    ParentLink link = StepRecords.parentOf(context.notes(), job);
    if (link == null) {
      return false;
    }
    PendingCancellation cancellation = PendingCancellation.of(link, context.notes());
    if (cancellation != null) {
      ChildCancellation.cancel(job, link, entry.due(), cancellation, List.of(), context);
      // A call that an earlier leader may have made keeps it open, until the dispatcher ends it.
      return context.entry(job, entry.due()) == null;
    }
    return ChildUpdates.hold(job, link, entry, context);
  }
}
