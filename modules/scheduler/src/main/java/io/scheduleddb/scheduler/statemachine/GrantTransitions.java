package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// What the handing over of slots does.
final class GrantTransitions {
  private GrantTransitions() {}

  /// For how long ahead of the log's time a holder that was deposed may still start calls: its
  /// fence window, and what its clock may be ahead by.
  private static final Duration REACH =
      SchedulerOptions.MAX_FENCE_WINDOW.plus(DeliveryFence.CLOCKS_APART);

  /// Grants a slot, once for an epoch, never for an older one: in a later term than its own a grant
  /// is of no use to anybody. When an earlier holder never said that it stopped, whatever was due
  /// until now may have been started by it.
  static Reply grant(Command.GrantSlot command, ApplyContext context) {
    if (command.epoch() < context.position().term()) {
      return new Reply.Stale();
    }
    Grant earlier = context.writer().grant(command.slot());
    if (earlier != null && earlier.epoch() >= command.epoch()) {
      if (earlier.epoch() == command.epoch()) {
        // The holder believed the slot over, but an entry that came late kept it from being closed.
        context.effects().add(new Inbox.Message.Granted(earlier));
      }
      return new Reply.Stale();
    }
    Grant grant =
        new Grant(
            command.slot(),
            command.epoch(),
            command.owners(),
            context.position().index(),
            uncertainUntil(earlier, context));
    context.writer().put(grant);
    context.effects().add(new Inbox.Message.Granted(grant));
    return new Reply.Done(0);
  }

  /// During a delivery pause, the bound is what the earlier holder may have started before the
  /// pause. Otherwise a failover would end at-most-once executions that no node has called.
  private static @Nullable Instant uncertainUntil(@Nullable Grant earlier, ApplyContext context) {
    if (earlier == null
        || earlier.owners().isEmpty()
        || !(context.writer().deliveryState() instanceof DeliveryState.Paused pause)) {
      return uncertainUntil(earlier, context.now());
    }
    if (earlier.epoch() < pause.term()) {
      // It was deposed before the pause, and may not have known of either.
      Instant reach = pause.since().plus(REACH);
      return uncertainUntil(earlier, reach.isBefore(context.now()) ? reach : context.now());
    }
    Instant started = earlier.epoch() == pause.term() ? pause.startedUntil() : null;
    return (started == null ? earlier : uncertain(earlier, started)).uncertainUntil();
  }

  /// Not up to this very millisecond, which may be that of entries stored together with the grant:
  /// no leader starts a call and is replaced within one. That the clock of the earlier holder may
  /// be ahead of this time is the business of `TakeoverDelay`. A holder that gave the slot back
  /// leaves what it told itself.
  private static @Nullable Instant uncertainUntil(@Nullable Grant earlier, Instant now) {
    if (earlier == null) {
      return null;
    }
    return earlier.owners().isEmpty() ? earlier.uncertainUntil() : now.minusMillis(1);
  }

  private static Grant uncertain(Grant grant, Instant until) {
    Instant known = grant.uncertainUntil();
    Instant latest = known != null && known.isAfter(until) ? known : until;
    return new Grant(grant.slot(), grant.epoch(), grant.owners(), grant.fence(), latest);
  }

  /// Whether a holder that never reported may have started the attempt of an entry: one of an
  /// earlier epoch, which this slot was taken from; or is still to be taken from, and then it may
  /// not have heard of its end yet, and start what is due soon.
  static boolean mayHaveStarted(SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    if (grant == null) {
      return false;
    }
    boolean deposed = grant.epoch() < context.position().term() && !grant.owners().isEmpty();
    return deposed ? mayHaveBegun(entry, context) : grant.leavesUncertain(entry);
  }

  /// Whether the time of an attempt has come by some node's clock, whoever holds its slot.
  static boolean mayHaveBegun(SlotEntry entry, ApplyContext context) {
    return !entry.at().isAfter(context.now().plus(REACH));
  }

  /// Forgets the grant of a slot that has no entry left.
  static Reply close(Command.CloseSlot command, ApplyContext context) {
    Grant grant = context.writer().grant(command.slot());
    if (grant == null
        || grant.epoch() != command.epoch()
        || context.writer().hasEntries(command.slot())) {
      return new Reply.Stale();
    }
    context.writer().removeGrant(command.slot());
    return new Reply.Done(0);
  }

  /// Takes back what a holder gives back. Slots with calls under way stay, without owners, with
  /// what these may have delivered as uncertain; all its other entries the holder never started.
  static Reply release(Command.ReleaseGrants command, ApplyContext context) {
    for (Command.UnderWay underWay : command.underWay()) {
      Grant grant = context.writer().grant(underWay.slot());
      if (grant != null && grant.epoch() == command.epoch()) {
        context.writer().put(uncertain(grant, underWay.until()));
      }
    }
    context.writer().releaseGrants(command.epoch());
    return new Reply.Done(0);
  }
}
