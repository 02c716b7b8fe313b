package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.ExecutionPhase;
import io.scheduleddb.scheduler.statemachine.core.ReadContext;

/// Decides what an operation may do to an execution whose call another leader may have made.
///
/// Such a call can't be undone, but it isn't repeated either. The operation therefore has the same
/// effect as on an execution that hasn't started, and its response waits until that leader can't
/// start calls.
final class UncertainCalls {
  private UncertainCalls() {}

  /// Returns whether operations stop such executions. In older formats, they are delivered.
  static boolean areStopped(ReadContext context) {
    return context.has(LogFeature.STOPS_UNCERTAIN_CALLS);
  }

  /// Returns whether an execution has started only if another leader has made its first call, and
  /// operations stop it.
  static boolean isStoppable(SlotEntry entry, ExecutionPhase phase, ReadContext context) {
    return phase instanceof ExecutionPhase.PossiblyCalling
        && entry.isFirst()
        && areStopped(context);
  }

  /// Returns whether only the dispatcher can end a stoppable execution: it keeps its concurrency
  /// key until the call has timed out, or it is at-most-once and may have to end as unknown.
  static boolean mustStayOpen(Job job, SlotEntry entry, ReadContext context) {
    QueueTicket ticket = context.ticket(entry);
    Grant grant = context.store().grant(entry.slot());
    return (ticket != null && ticket.placement().jobKey() != null && ticket.stage().hasKey())
        || context.store().isClaimed(entry)
        || (job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
            && (grant == null || !grant.requiresClaim(entry)));
  }

  /// Keeps the dispatcher from calling an execution that must stay open.
  static void cancel(SlotEntry entry, String reason, ApplyContext context) {
    if (context.note(entry, ExecutionNote.CANCELLED) == null) {
      context.putNote(entry, ExecutionNote.CANCELLED, reason);
    }
  }
}
