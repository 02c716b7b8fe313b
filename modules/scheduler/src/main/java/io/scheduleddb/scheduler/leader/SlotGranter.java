package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.SlotCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Requests the grants for slots. It requests each slot shortly before the slot begins. After a
/// failover or a clock jump, it also requests every past slot that still has entries. Leader only.
///
/// During a takeover, it requests nothing, but *previews* the same slots: it opens each under the
/// grant that the store has, if any. The log accepts decisions under that grant until the slot is
/// granted again.
public final class SlotGranter {
  /// How long before its start a slot is requested, to give the log time to grant it.
  private static final Duration LEAD = Duration.ofSeconds(2);

  /// How long after its end a slot is closed, to let commands in flight arrive.
  private static final Duration LAG = Duration.ofSeconds(2);

  /// The maximum number of open slots. A long outage leaves thousands, which are processed in
  /// order.
  private static final int MAX_OPEN = 64;

  private final Supplier<List<String>> owners;
  private final Slots slots;
  private final JobStore.Reader reader;
  private final SlotReader slotReader;
  private final CommandSender commandSender;
  private final Tracing tracing;
  private final Map<Long, Tracing.Granting> pendingGrants = new HashMap<>();
  private final TreeSet<Long> pastSlots = new TreeSet<>();
  private long epoch;
  private long reached;
  private long pastSlotsLoadedUpTo;
  private boolean hasMorePastSlots;
  private boolean isPreviewing;

  /// @param owners the names of the nodes that may make calls, starting with this node
  public SlotGranter(
      LeaderContext context,
      SlotReader slotReader,
      Tracing tracing,
      Supplier<List<String>> owners) {
    this.owners = owners;
    this.slots = context.options().slots();
    this.reader = context.reader();
    this.slotReader = slotReader;
    this.commandSender = context.commandSender();
    this.tracing = tracing;
  }

  /// Starts a new epoch, in which earlier grants don't count.
  public void lead(long epoch) {
    this.epoch = epoch;
    pendingGrants.clear();
    pastSlots.clear();
  }

  /// Opens slots without a grant of this epoch, from [#begin] until [#endPreview].
  public void preview() {
    isPreviewing = true;
  }

  /// Closes the previewed slots, so that they are read again under their new grants.
  public void endPreview() {
    isPreviewing = false;
    slotReader.clear();
  }

  /// Starts opening slots in this epoch.
  public void begin(Instant now) {
    reader.grants().forEach(grant -> pastSlots.add(grant.slot()));
    pastSlotsLoadedUpTo = Long.MIN_VALUE;
    hasMorePastSlots = true;
    reached = slots.of(now);
    loadPastSlots(now);
  }

  /// Requests the slots that earlier leaders still hold, and no others. This is called during a
  /// delivery pause. While the pause lasts, the log can still conclude that those leaders started
  /// no call after the pause began.
  public void takeOver() {
    reader.grants().stream()
        .filter(grant -> !grant.owners().isEmpty())
        .forEach(grant -> ask(grant.slot()));
  }

  /// Returns all grants in the store, whichever nodes own them.
  public List<Grant> grants() {
    return reader.grants();
  }

  public long epoch() {
    return epoch;
  }

  /// Returns the granted slots.
  public List<Long> slots() {
    return isPreviewing ? List.of() : slotReader.slots();
  }

  /// See [SlotReader#passed].
  public boolean hasPassed(SlotEntry entry) {
    return slotReader.passed(entry);
  }

  /// See [SlotReader#isAhead].
  public boolean isAhead(SlotEntry entry) {
    return slotReader.isAhead(entry);
  }

  /// Forgets the open slots because this node is no longer the leader.
  public void becomeFollower() {
    endPreview();
  }

  /// Opens a slot that the log has granted.
  public void granted(Grant grant) {
    if (grant.epoch() == epoch) {
      Tracing.Granting granting = pendingGrants.remove(grant.slot());
      if (granting != null) {
        granting.granted(grant);
      }
      slotReader.open(grant, granting == null ? null : granting.context());
    }
  }

  /// Requests the slot of a newly stored entry, if it is due and not granted yet.
  public void added(long slot, Instant now) {
    if (slot <= slots.of(now.plus(LEAD)) && slotReader.grant(slot) == null) {
      ask(slot);
    }
  }

  /// Requests upcoming slots and closes finished ones. Returns when to call again.
  public Instant step(Instant now) {
    long current = slots.of(now);
    long last = slots.of(now.plus(LEAD));
    if (current > reached + 1) {
      jumped();
    }
    reached = last;
    for (long slot = current; slot <= last; slot++) {
      if (slotReader.grant(slot) == null) {
        ask(slot);
      }
    }
    if (pastSlots.isEmpty() && hasMorePastSlots) {
      loadPastSlots(now);
    }
    while (!pastSlots.isEmpty() && slotReader.size() + pendingGrants.size() < MAX_OPEN) {
      long slot = pastSlots.removeFirst();
      if (slotReader.grant(slot) == null) {
        ask(slot);
      }
    }
    if (!isPreviewing) {
      for (Grant over : slotReader.over(now.minus(LAG), slots)) {
        commandSender.send(new SlotCommand.CloseSlot(over.slot(), epoch));
      }
    }
    Instant opening = slots.start(last + 1).minus(LEAD);
    Instant closing = slots.end(slots.of(now.minus(LAG))).plus(LAG);
    return opening.isBefore(closing) ? opening : closing;
  }

  /// Rescans for slots that were never requested because the process stalled or the clock jumped.
  private void jumped() {
    pastSlotsLoadedUpTo =
        hasMorePastSlots ? Math.min(pastSlotsLoadedUpTo, reached + 1) : reached + 1;
    hasMorePastSlots = true;
  }

  private void loadPastSlots(Instant now) {
    List<JobStore.SlotLoad> loads = reader.slots(pastSlotsLoadedUpTo, slots.of(now), MAX_OPEN);
    loads.forEach(load -> pastSlots.add(load.slot()));
    hasMorePastSlots = loads.size() == MAX_OPEN;
    if (hasMorePastSlots) {
      pastSlotsLoadedUpTo = loads.getLast().slot() + 1;
    }
  }

  private void ask(long slot) {
    if (isPreviewing) {
      slotReader.open(
          grants().stream().filter(each -> each.slot() == slot).findAny().orElse(Grant.none(slot)),
          null);
    } else if (!pendingGrants.containsKey(slot)) {
      pendingGrants.put(slot, tracing.granting(slot, epoch));
      commandSender.send(new SlotCommand.GrantSlot(slot, epoch, owners.get()));
    }
  }
}
