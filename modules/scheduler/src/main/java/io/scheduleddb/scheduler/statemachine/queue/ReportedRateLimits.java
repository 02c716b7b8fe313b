package io.scheduleddb.scheduler.statemachine.queue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Applies a handler's report of a rate limit to its queue.
///
/// A worker's execution returns to its position at once, and waits for the hold like the others.
/// With a delay of its own, it would be queued only after they had started.
public final class ReportedRateLimits {
  private ReportedRateLimits() {}

  /// Holds the queue or key of a lease that is about to end.
  ///
  /// @return the ticket with which the execution waits for the hold, or null if its retry needs a
  ///   delay of its own
  public static @Nullable QueueTicket hold(
      StoredLease lease, LeaseReport.Fail fail, Attempt attempt, ApplyContext context) {
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    QueuePlacement placement = job.spec().placement();
    if (!placement.isNamed()) {
      return null;
    }
    Duration delay = Objects.requireNonNull(fail.retryAfter());
    QueueCommand.HoldQueue hold =
        ThrottledReceivers.hold(placement, fail.holdsWholeQueue(), context.now(), delay);
    QueueTransitions.hold(hold, context);
    boolean coversDelay = delay.isPositive() && hold.until().equals(context.now().plus(delay));
    if (!coversDelay || !lease.isOfWorker() || !Leases.keepPlaces(context)) {
      return null;
    }
    SlotEntry entry = Objects.requireNonNull(context.entry(job, lease.due()));
    List<Attempt> earlier = context.writer().attempts(lease.job(), lease.due());
    return ThrottledReceivers.isExempt(attempt.result(), entry, earlier, context.notes())
        ? Leases.ticket(lease, entry, context).at(QueueTicket.Stage.RETRY)
        : null;
  }

  /// Gives a rate limited execution that is queued again the turn of its key, which a later
  /// execution has taken meanwhile.
  static void reclaimTurn(QueueTicket ticket, SlotEntry entry, ApplyContext context) {
    if (ticket.stage() != QueueTicket.Stage.TURN
        || ticket.work() == null
        || entry.isFirst()
        || !Leases.keepPlaces(context)) {
      return;
    }
    List<Attempt> attempts = context.writer().attempts(entry.job(), entry.due());
    if (!attempts.isEmpty() && ThrottledReceivers.isReported(attempts.getLast().result())) {
      new KeyPromoter(ticket.placement().name(), context).overtakePromoted(ticket);
    }
  }
}
