package io.scheduleddb.scheduler.statemachine.core;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Grants, closes and relinquishes slots.
public final class GrantTransitions {
  private GrantTransitions() {}

  /// How far past the log's time a deposed holder may still start calls: its fence window plus the
  /// maximum clock skew.
  private static final Duration DEPOSED_HOLDER_WINDOW =
      SchedulerOptions.MAX_FENCE_WINDOW.plus(DeliveryFence.CLOCKS_APART);

  /// Grants a slot, at most once per epoch. A request from an older epoch is stale, because a grant
  /// is useless after its term has ended. If the previous holder never relinquished the slot, that
  /// holder may have started any entry that was due up to now.
  public static Reply grant(SlotCommand.GrantSlot command, ApplyContext context) {
    if (command.epoch() < context.position().term()) {
      return new Reply.Stale();
    }
    Grant earlier = context.writer().grant(command.slot());
    if (earlier != null && earlier.epoch() >= command.epoch()) {
      if (earlier.epoch() == command.epoch()) {
        // The holder tried to close the slot and dropped it from memory, but an entry that was
        // stored late kept the slot open. Send the existing grant to the dispatcher again.
        context.effects().add(new Inbox.Message.Granted(earlier));
      }
      return new Reply.Stale();
    }
    Instant uncertainUntil = uncertainUntil(earlier, context);
    Grant grant =
        new Grant(
            command.slot(),
            command.epoch(),
            command.owners(),
            context.position().index(),
            uncertainUntil,
            context.has(LogFeature.CALL_CLAIMS)
                ? claimsAfter(earlier, command, uncertainUntil)
                : null);
    context.writer().put(grant);
    context.effects().add(new Inbox.Message.Granted(grant));
    return new Reply.Done();
  }

  /// Returns the time after which a missing claim proves that an attempt wasn't sent. That isn't
  /// true for the uncertain entries of a holder that claimed nothing. Nor is it true if the cluster
  /// has been recovered since the earlier grant, because the surviving node may have lacked the
  /// last claims.
  private static Instant claimsAfter(
      @Nullable Grant earlier, SlotCommand.GrantSlot command, @Nullable Instant uncertainUntil) {
    if (earlier != null
        && earlier.claimsAfter() != null
        && command.epoch() - earlier.epoch() < LogPosition.RECOVERY_TERM_GAP) {
      return earlier.claimsAfter();
    }
    return uncertainUntil == null ? Instant.EPOCH : uncertainUntil;
  }

  public static Reply claim(SlotCommand.ClaimCall command, ApplyContext context) {
    Grant grant = context.writer().grant(command.entry().slot());
    if (grant == null || grant.fence() != command.fence()) {
      return new Reply.Stale();
    }
    context.writer().claim(command.entry(), command.fence());
    return new Reply.Done();
  }

  /// Claims the attempts that may have started before their job became at-most-once.
  public static void claimStarted(Job job, JobCommand.ReplaceJob replace, ApplyContext context) {
    if (!context.has(LogFeature.CALL_CLAIMS)
        || job.spec().policies().delivery() == Guarantee.AT_MOST_ONCE
        || replace.job().spec().policies().delivery() != Guarantee.AT_MOST_ONCE) {
      return;
    }
    for (SlotEntry entry : context.entries(job)) {
      if (context.writer().grant(entry.slot()) != null
          && (replace.inFlight().contains(entry.due()) || mayHaveStarted(entry, context))) {
        context.writer().claim(entry, 0);
      }
    }
  }

  /// Returns the time up to which a new grant marks entries as uncertain. During a delivery pause,
  /// this covers only what the earlier holder may have started before the pause. Otherwise a
  /// failover would record `unknown` for at-most-once executions that no node has called.
  private static @Nullable Instant uncertainUntil(@Nullable Grant earlier, ApplyContext context) {
    if (earlier == null
        || earlier.owners().isEmpty()
        || !(context.writer().deliveryState() instanceof DeliveryState.Paused pause)) {
      return uncertainUntil(earlier, context.now());
    }
    if (earlier.epoch() < pause.term()) {
      // The holder was deposed before the pause began. It may have kept starting calls without
      // knowing of the election or the pause.
      Instant reach = pause.since().plus(DEPOSED_HOLDER_WINDOW);
      return uncertainUntil(earlier, reach.isBefore(context.now()) ? reach : context.now());
    }
    Instant started = earlier.epoch() == pause.term() ? pause.startedUntil() : null;
    return (started == null ? earlier : uncertain(earlier, started)).uncertainUntil();
  }

  /// Returns the time up to which the previous holder may have started entries, which is normally
  /// the millisecond before `now`. The current millisecond is excluded because entries can be
  /// stored in the same log entry as the grant, and no leader can start a call and be replaced
  /// within one millisecond. A previous holder whose clock is ahead is handled by `TakeoverDelay`.
  /// If the holder relinquished the slot, the bound that it reported applies.
  private static @Nullable Instant uncertainUntil(@Nullable Grant earlier, Instant now) {
    if (earlier == null) {
      return null;
    }
    return earlier.owners().isEmpty() ? earlier.uncertainUntil() : now.minusMillis(1);
  }

  private static Grant uncertain(Grant grant, Instant until) {
    Instant known = grant.uncertainUntil();
    Instant latest = known != null && known.isAfter(until) ? known : until;
    return new Grant(
        grant.slot(), grant.epoch(), grant.owners(), grant.fence(), latest, grant.claimsAfter());
  }

  /// Returns whether a holder of an earlier epoch may have started an entry's attempt without
  /// reporting it. There are two cases. If the slot has been granted again, the new grant specifies
  /// which entries are uncertain. If the old holder still has the slot, it may not know that it is
  /// deposed, and may start any entry that is due soon.
  ///
  /// A leased attempt has certainly started.
  public static boolean mayHaveStarted(SlotEntry entry, ReadContext context) {
    if (entry.state() == LEASED) {
      return true;
    }
    Grant grant = context.store().grant(entry.slot());
    if (grant == null) {
      return false;
    }
    boolean deposed = grant.epoch() < context.term() && !grant.owners().isEmpty();
    return deposed ? mayHaveBegun(entry, context) : grant.leavesUncertain(entry);
  }

  /// Returns whether an attempt may already be due according to some node's clock, regardless of
  /// who holds its slot.
  public static boolean mayHaveBegun(SlotEntry entry, ReadContext context) {
    return !entry.at().isAfter(context.now().plus(DEPOSED_HOLDER_WINDOW));
  }

  /// Removes the grant of a slot that has no entries left.
  public static Reply close(SlotCommand.CloseSlot command, ApplyContext context) {
    Grant grant = context.writer().grant(command.slot());
    if (grant == null
        || grant.epoch() != command.epoch()
        || context.writer().hasEntries(command.slot())) {
      return new Reply.Stale();
    }
    context.writer().removeGrant(command.slot());
    return new Reply.Done();
  }

  /// Relinquishes a holder's grants. A slot with calls in flight keeps a grant without owners,
  /// which marks those calls as uncertain. The holder never started any other entry.
  public static Reply relinquish(SlotCommand.RelinquishGrants command, ApplyContext context) {
    for (SlotCommand.InFlight inFlight : command.inFlight()) {
      Grant grant = context.writer().grant(inFlight.slot());
      if (grant != null && grant.epoch() == command.epoch()) {
        context.writer().put(uncertain(grant, inFlight.until()));
      }
    }
    context.writer().relinquishGrants(command.epoch());
    return new Reply.Done();
  }

  /// Returns whether `fence` identifies the current grant of the entry's slot, or its absence.
  public static boolean isUnder(long fence, SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    return fence == (grant == null ? Grant.NO_FENCE : grant.fence());
  }
}
