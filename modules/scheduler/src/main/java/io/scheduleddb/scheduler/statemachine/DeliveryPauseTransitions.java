package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;

/// Pauses and resumes all deliveries. Neither command touches a job or an entry, so both take
/// constant time, and both are idempotent.
final class DeliveryPauseTransitions {
  private DeliveryPauseTransitions() {}

  /// Pauses deliveries. If they are already paused, only the reason changes, and only if the
  /// command has one.
  static Reply pause(PauseCommand.PauseDeliveries pause, ApplyContext context) {
    DeliveryState.Paused paused =
        context.writer().deliveryState() instanceof DeliveryState.Paused before
            ? new DeliveryState.Paused(
                before.since(),
                pause.reason() == null ? before.reason() : pause.reason(),
                before.term(),
                before.startedUntil())
            : new DeliveryState.Paused(
                context.now(), pause.reason(), context.position().term(), pause.startedUntil());
    return store(paused, context);
  }

  static Reply resume(ApplyContext context) {
    return context.writer().deliveryState() instanceof DeliveryState.Paused
        ? store(new DeliveryState.Active(context.now()), context)
        : new Reply.Stale();
  }

  private static Reply store(DeliveryState state, ApplyContext context) {
    context.writer().put(state);
    context.effects().add(new Inbox.Message.DeliveryStateChanged());
    return new Reply.Done();
  }
}
