package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.FarFuture;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogEntry;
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

/// The application of one log entry: where it reads and writes, and what time it is.
///
/// @param effects what the dispatcher is told after the commit
/// @param freed what the present command has made free
/// @param deliveries is told of the calls that have ended
record ApplyContext(
    JobStore.Writer writer,
    Slots slots,
    LogEntry entry,
    List<Inbox.Message> effects,
    Telemetry.Deliveries telemetry,
    ReleasedCapacity freed,
    RecentDeliveries deliveries) {

  /// Entries of slots that begin later than this are of no interest to a dispatcher yet: it opens a
  /// slot two seconds before it begins, and no log is applied minutes late by a node that leads.
  private static final Duration NEAR = Duration.ofMinutes(10);

  LogPosition position() {
    return entry.position();
  }

  /// The time that the leader stamped: the only clock there is while applying.
  Instant now() {
    return entry.time();
  }

  /// Whether the entry is written in `format` of the log, or a later one: what a command has come
  /// to do differently since then, it does only there.
  boolean isSince(int format) {
    return entry.format() >= format;
  }

  /// Stores the entry of the first attempt of an occurrence of the schedule.
  void schedule(Job job, Instant due) {
    schedule(job, job.spec().startOf(due), due);
  }

  /// Stores the entry of the first attempt of an occurrence of the schedule, to start at `at`.
  void schedule(Job job, Instant at, Instant due) {
    put(job, new SlotEntry(slots.of(at), at, job.number(), due, 1));
  }

  /// Stores the entry of another attempt, or of the same one at another time, in place of `before`,
  /// which is gone.
  void move(Job job, SlotEntry before, Instant at, int attempt) {
    put(job, slots.entry(at, job.number(), before.due(), attempt, before.cause()));
  }

  /// Stores an entry, for now when its instant is past: an entry never lies in a slot that is over.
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

  /// Stores the entry of an occurrence that stands in line with those of other jobs.
  void line(Job job, SlotEntry entry) {
    writer.put(
        slots.entry(FarFuture.IN_LINE, job.number(), entry.due(), entry.attempt(), entry.cause()));
  }

  /// Somebody may move up in a line.
  void free(QueuePlacement placement) {
    freed.lines().add(placement);
  }

  /// Tells that an entry stays, and that its job has another state or another spec.
  void changed(SlotEntry entry) {
    effects.add(new Inbox.Message.Changed(entry));
  }

  /// Removes an entry; false when it isn't there (any more).
  boolean unschedule(SlotEntry entry) {
    boolean removed = writer.remove(entry);
    if (removed) {
      effects.add(new Inbox.Message.Removed(entry));
      freed.gone().add(entry);
    }
    return removed;
  }

  /// Records the outcome of an occurrence that has none, and had this entry.
  void settle(SlotEntry entry, Outcome outcome, @Nullable String reason) {
    String why = reason == null ? entry.cause().reason() : reason;
    if (writer.record(entry, outcome, now(), why)) {
      telemetry.recorded(outcome, 1);
    }
  }

  /// Records the outcome of an occurrence of the schedule that has none, and never had an entry.
  /// One that was cancelled before it was due, and is redelivered meanwhile, ends by its own entry.
  void settle(long job, Instant due, Outcome outcome, @Nullable String reason) {
    boolean open = isSince(17) && writer.entry(job, due) != null;
    if (!open && writer.record(job, due, outcome, now(), reason)) {
      telemetry.recorded(outcome, 1);
    }
  }
}
