package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.queue.QueuePromoter;
import io.scheduleddb.scheduler.statemachine.queue.WaitingWork;
import io.scheduleddb.scheduler.step.StepRecords;

/// Applies one `ExpireWaiting` command to the executions whose deadlines have passed. The timer
/// repeats the command until none is left.
///
/// This needs no gate. Before `LogFeature.CONCURRENT_WAITS`, an execution has at most one open
/// wait, and only while it is suspended. No [WaitDeadline] is stored then, and [#MAX_WAITS] isn't
/// reached.
final class WaitExpiry {
  /// The command takes no further execution from either kind of deadline once it has read this many
  /// open waits for it.
  private static final int MAX_WAITS = 2_000;

  private final ApplyContext context;
  private int waits;

  private WaitExpiry(ApplyContext context) {
    this.context = context;
  }

  static Reply expire(LeaseCommand.ExpireWaiting command, ApplyContext context) {
    WaitExpiry expiry = new WaitExpiry(context);
    Reply reply = WaitingWork.expire(command, expiry::check, context);
    expiry.waits = 0;
    for (WaitDeadline deadline :
        Front.upTo(context.now(), QueuePromoter.MAX_ADMITTED)
            .readInTurn(context.writer().leases()::waitDeadlines, WaitDeadline::job)) {
      if (expiry.waits >= MAX_WAITS) {
        break;
      }
      context.writer().leases().waitDeadline(deadline.job(), deadline.due(), null);
      Job job = context.writer().job(deadline.job());
      SlotEntry entry = job == null ? null : context.entry(job, deadline.due());
      if (job != null && entry != null) {
        expiry.check(job, entry);
      }
    }
    return reply;
  }

  private void check(Job job, SlotEntry entry) {
    if (waits >= MAX_WAITS) {
      return;
    }
    StepRecords records = context.steps(entry.job(), entry.due());
    if (records == null) {
      // Only the repair of a damaged store can have removed the records.
      Suspensions.wake(job, entry, context);
    } else {
      waits += records.openWaits().size();
      Suspensions.update(records, Waits.endDue(job, records, context), context);
    }
  }
}
