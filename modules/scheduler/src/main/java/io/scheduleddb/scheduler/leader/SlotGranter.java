package io.scheduleddb.scheduler.leader;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Slots;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Supplier;

/// Asks for the grants of the slots that are to be delivered: each slot shortly before it begins,
/// and after a change of the leader, or when time has jumped, every slot up to now that still has
/// entries. Leader only.
public final class SlotGranter {
  /// How long before its beginning a slot is granted: time for the log to do it.
  private static final Duration LEAD = Duration.ofSeconds(2);

  /// How long after its end a slot is closed: time for commands that were under way.
  private static final Duration LAG = Duration.ofSeconds(2);

  /// Slots open at once. A long outage leaves thousands behind, and they are worked off in order.
  private static final int MAX_OPEN = 64;

  private final Supplier<List<String>> owners;
  private final Slots slots;
  private final JobStore.Reader reader;
  private final SlotReader streams;
  private final CommandSender outbox;
  private final Tracing tracing;
  private final Map<Long, Tracing.Granting> asked = new HashMap<>();
  private final TreeSet<Long> behind = new TreeSet<>();
  private long epoch;
  private long reached;
  private long readBehindUpTo;
  private boolean moreBehind;

  /// @param owners the names of the nodes that may make calls, this one first
  public SlotGranter(
      SchedulerOptions options,
      JobStore.Reader reader,
      SlotReader streams,
      CommandSender outbox,
      Tracing tracing,
      Supplier<List<String>> owners) {
    this.owners = owners;
    this.slots = options.slots();
    this.reader = reader;
    this.streams = streams;
    this.outbox = outbox;
    this.tracing = tracing;
  }

  /// A new epoch: no grant of an earlier one counts.
  public void lead(long epoch) {
    this.epoch = epoch;
    asked.clear();
    behind.clear();
  }

  /// From now on this epoch's slots are granted.
  public void begin(Instant now) {
    reader.grants().forEach(grant -> behind.add(grant.slot()));
    readBehindUpTo = Long.MIN_VALUE;
    moreBehind = true;
    reached = slots.of(now);
    readBehind(now);
  }

  /// Takes over the slots that earlier leaders hold, and no others. Called during a delivery pause,
  /// while the log can still tell that they started nothing after it began.
  public void takeOver() {
    reader.grants().stream()
        .filter(grant -> !grant.owners().isEmpty())
        .forEach(grant -> ask(grant.slot()));
  }

  /// What the log has granted, to whomever.
  public List<Grant> grants() {
    return reader.grants();
  }

  public long epoch() {
    return epoch;
  }

  /// The slots that are open.
  public List<Long> slots() {
    return streams.slots();
  }

  /// As [SlotReader#passed].
  public boolean hasPassed(SlotEntry entry) {
    return streams.passed(entry);
  }

  /// As [SlotReader#isAhead].
  public boolean isAhead(SlotEntry entry) {
    return streams.isAhead(entry);
  }

  /// This node doesn't lead any more.
  public void follow() {
    streams.clear();
  }

  /// The log has granted a slot.
  public void granted(Grant grant) {
    if (grant.epoch() == epoch) {
      Tracing.Granting granting = asked.remove(grant.slot());
      if (granting != null) {
        granting.granted(grant);
      }
      streams.open(grant, granting == null ? null : granting.context());
    }
  }

  /// An entry was stored in a slot.
  public void added(long slot, Instant now) {
    if (slot <= slots.of(now.plus(LEAD)) && streams.grant(slot) == null) {
      ask(slot);
    }
  }

  /// Asks for what is due to be granted and closes what is over; returns when to call again.
  public Instant step(Instant now) {
    long current = slots.of(now);
    long last = slots.of(now.plus(LEAD));
    if (current > reached + 1) {
      jumped();
    }
    reached = last;
    for (long slot = current; slot <= last; slot++) {
      if (streams.grant(slot) == null) {
        ask(slot);
      }
    }
    if (behind.isEmpty() && moreBehind) {
      readBehind(now);
    }
    while (!behind.isEmpty() && streams.size() + asked.size() < MAX_OPEN) {
      long slot = behind.removeFirst();
      if (streams.grant(slot) == null) {
        ask(slot);
      }
    }
    for (Grant over : streams.over(now.minus(LAG), slots)) {
      outbox.send(new Command.CloseSlot(over.slot(), epoch));
    }
    Instant opening = slots.start(last + 1).minus(LEAD);
    Instant closing = slots.end(slots.of(now.minus(LAG))).plus(LAG);
    return opening.isBefore(closing) ? opening : closing;
  }

  /// The process stood still, or the clock was set: slots came and went that were never asked for.
  private void jumped() {
    readBehindUpTo = moreBehind ? Math.min(readBehindUpTo, reached + 1) : reached + 1;
    moreBehind = true;
  }

  private void readBehind(Instant now) {
    List<JobStore.SlotLoad> loads = reader.slots(readBehindUpTo, slots.of(now), MAX_OPEN);
    loads.forEach(load -> behind.add(load.slot()));
    moreBehind = loads.size() == MAX_OPEN;
    if (moreBehind) {
      readBehindUpTo = loads.getLast().slot() + 1;
    }
  }

  private void ask(long slot) {
    if (!asked.containsKey(slot)) {
      asked.put(slot, tracing.granting(slot, epoch));
      outbox.send(new Command.GrantSlot(slot, epoch, owners.get()));
    }
  }
}
