package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.FarFuture;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The context in which one log entry is applied: the store to read and write, and the time.
///
/// @param effects the messages that the dispatcher receives after the commit
/// @param freed the queue capacity that the current command has released
/// @param deliveries records the calls that have ended
record ApplyContext(
    JobStore.Writer writer,
    Slots slots,
    LogEntry entry,
    List<Inbox.Message> effects,
    Telemetry.Deliveries telemetry,
    ReleasedCapacity freed,
    RecentDeliveries deliveries) {

  /// The dispatcher isn't notified of an entry whose slot starts more than this far in the future.
  /// That is safe because the dispatcher opens a slot only two seconds before the slot starts, and
  /// a leader is never minutes behind in applying the log.
  private static final Duration NEAR = Duration.ofMinutes(10);

  LogPosition position() {
    return entry.position();
  }

  /// Returns the leader's timestamp on the log entry, the only clock that a transition may use.
  Instant now() {
    return entry.time();
  }

  /// Returns whether the entry is applied with `feature`, which depends on its log format.
  boolean has(LogFeature feature) {
    return feature.isIn(entry.format());
  }

  /// Stores the entry for the first attempt of a scheduled occurrence.
  void schedule(Job job, Instant due) {
    schedule(job, job.spec().startOf(due), due);
  }

  /// Stores the entry for the first attempt of a scheduled occurrence, to start at `at`.
  void schedule(Job job, Instant at, Instant due) {
    put(job, new SlotEntry(slots.of(at), at, job.number(), due, 1));
  }

  /// Stores a new entry to replace the removed entry `before`. It is either the next attempt, or
  /// the same attempt with a new start time.
  void move(Job job, SlotEntry before, Instant at, int attempt) {
    put(job, slots.entry(at, job.number(), before.due(), attempt, before.cause()));
  }

  /// Stores an entry. A start time in the past becomes now, so that no entry is added to a slot
  /// that has ended.
  void put(Job job, SlotEntry wanted) {
    SlotEntry entry =
        wanted.at().isBefore(now())
            ? slots.entry(now(), job.number(), wanted.due(), wanted.attempt(), wanted.cause())
            : wanted;
    writer.put(entry);
    QueueTicketTransitions.expect(job, entry, this);
    if (slots.start(entry.slot()).isBefore(now().plus(NEAR))) {
      effects.add(Inbox.Message.Added.of(entry, job));
    }
  }

  /// Stores the entry of an occurrence that waits for an earlier one to end.
  void park(Job job, SlotEntry entry) {
    writer.put(
        slots.entry(FarFuture.PARKED, job.number(), entry.due(), entry.attempt(), entry.cause()));
  }

  /// Stores the entry of an occurrence that waits for its queue or concurrency key.
  void line(Job job, SlotEntry entry) {
    writer.put(
        slots.entry(FarFuture.IN_LINE, job.number(), entry.due(), entry.attempt(), entry.cause()));
  }

  /// Records that capacity was released, so that a waiting occurrence may be promoted.
  void free(QueuePlacement placement) {
    freed.lines().add(placement);
  }

  /// Notifies the dispatcher that an entry remains, but its job's state or spec has changed.
  void changed(SlotEntry entry) {
    effects.add(new Inbox.Message.Changed(entry));
  }

  /// Removes an entry; returns false if it doesn't exist.
  boolean unschedule(SlotEntry entry) {
    boolean removed = writer.remove(entry);
    if (removed) {
      effects.add(new Inbox.Message.Removed(entry));
      freed.gone().add(entry);
    }
    return removed;
  }

  /// Records the outcome of this entry's occurrence, unless it already has one.
  void settle(SlotEntry entry, Outcome outcome, @Nullable String reason) {
    String why = reason == null ? entry.cause().reason() : reason;
    if (writer.record(entry, outcome, now(), why)) {
      telemetry.recorded(outcome, 1);
    }
  }

  /// Records the outcome of a scheduled occurrence that is expected to have no entry. An existing
  /// outcome is kept. If the occurrence does have an entry, nothing is recorded, because that entry
  /// will record the outcome. This happens when an occurrence was cancelled before it was due and
  /// is now being redelivered.
  void settle(long job, Instant due, Outcome outcome, @Nullable String reason) {
    boolean open = has(LogFeature.REOPENED_OCCURRENCES) && writer.entry(job, due) != null;
    if (!open && writer.record(job, due, outcome, now(), reason)) {
      telemetry.recorded(outcome, 1);
    }
  }
}
