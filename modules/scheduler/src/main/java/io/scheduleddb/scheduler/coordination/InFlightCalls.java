package io.scheduleddb.scheduler.coordination;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.SlotCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The calls of the current epoch, from their start until the log has settled their entries.
///
/// The dispatcher's thread changes them, and any thread may query them. A call starts through
/// [JobLocks#start], so that no command can miss it.

public final class InFlightCalls {
  private enum Stage {
    /// The call is being made, or its result is being logged.
    STARTED,
    /// The call may or may not have been made, and can no longer start. Its execution counts as in
    /// flight until it is repeated or settled.
    LOST,
    /// The call was not made, so its execution doesn't count as in flight.
    WITHHELD
  }

  /// The latest call of an entry. `lostAt` and `wasWithheld` also cover the entry's earlier calls.
  private static final class Call {
    private final JobId job;
    private Stage stage = Stage.WITHHELD;
    private CallSender.@Nullable Ongoing ongoing;
    private @Nullable String abortReason;
    private @Nullable Instant lostAt;
    private boolean wasWithheld;

    Call(JobId job) {
      this.job = job;
    }
  }

  private final Map<SlotEntry, Call> calls = new HashMap<>();

  /// An index of `calls`: the due instants that count as in flight.
  private final Map<JobId, List<Instant>> byJob = new HashMap<>();

  private Instant startedUntil = Instant.EPOCH;

  synchronized void start(SlotEntry entry, JobId job) {
    startedUntil = entry.at().isAfter(startedUntil) ? entry.at() : startedUntil;
    move(entry, calls.computeIfAbsent(entry, _ -> new Call(job)), Stage.STARTED);
  }

  private void move(SlotEntry entry, Call call, Stage to) {
    if (call.stage == Stage.WITHHELD && to != Stage.WITHHELD) {
      byJob.computeIfAbsent(call.job, _ -> new ArrayList<>(1)).add(entry.due());
    } else if (call.stage != Stage.WITHHELD && to == Stage.WITHHELD) {
      byJob.computeIfPresent(
          call.job, (_, dues) -> dues.remove(entry.due()) && dues.isEmpty() ? null : dues);
    }
    call.stage = to;
    call.ongoing = null;
    call.abortReason = null;
  }

  private @Nullable Call started(SlotEntry entry) {
    Call call = calls.get(entry);
    return call != null && call.stage == Stage.STARTED ? call : null;
  }

  /// Sets the handle that aborts a call. The handle refers to the payload, so it is set to null as
  /// soon as the call ends.
  public synchronized void handle(SlotEntry entry, CallSender.@Nullable Ongoing ongoing) {
    Call call = started(entry);
    if (call != null) {
      call.ongoing = ongoing;
    }
  }

  /// Aborts the call for this entry, if there is one, because a newer execution replaces it or a
  /// user has cancelled it.
  public void abort(SlotEntry entry, String reason) {
    CallSender.Ongoing ongoing = null;
    synchronized (this) {
      Call call = started(entry);
      if (call != null && call.abortReason == null) {
        call.abortReason = reason;
        ongoing = call.ongoing;
      }
    }
    if (ongoing != null) {
      ongoing.abort();
    }
  }

  /// Returns the reason that was passed to [#abort], or null if the call wasn't replaced.
  public synchronized @Nullable String abortReason(SlotEntry entry) {
    Call call = calls.get(entry);
    return call == null ? null : call.abortReason;
  }

  /// Notes that a call was not made. If an earlier call of the entry was lost, the entry still
  /// counts as in flight. Returns false if the entry has been settled.
  public synchronized boolean withheld(SlotEntry entry) {
    Call call = started(entry);
    if (call != null) {
      move(entry, call, call.lostAt == null ? Stage.WITHHELD : Stage.LOST);
      call.wasWithheld = true;
    }
    return call != null;
  }

  /// Notes that the delegate of a call was lost. Returns false if the entry has been settled.
  public synchronized boolean lost(SlotEntry entry, Instant now) {
    Call call = started(entry);
    if (call != null) {
      move(entry, call, Stage.LOST);
      call.lostAt = now;
    }
    return call != null;
  }

  /// Forgets an entry that the log has settled.
  public synchronized void settled(SlotEntry entry) {
    Call call = calls.remove(entry);
    if (call != null) {
      move(entry, call, Stage.WITHHELD);
    }
  }

  synchronized void clear() {
    calls.clear();
    byJob.clear();
  }

  /// Returns whether this entry's call is being made or its result is being logged.
  public synchronized boolean isStarted(SlotEntry entry) {
    return started(entry) != null;
  }

  /// Returns when a call for this entry was last lost, or null if none was.
  public synchronized @Nullable Instant lostAt(SlotEntry entry) {
    Call call = calls.get(entry);
    return call == null ? null : call.lostAt;
  }

  public synchronized boolean wasWithheld(SlotEntry entry) {
    Call call = calls.get(entry);
    return call != null && call.wasWithheld;
  }

  /// Returns the due instants of the job's executions that are in flight.
  public synchronized List<Instant> dues(JobId job) {
    return List.copyOf(byJob.getOrDefault(job, List.of()));
  }

  public boolean isInFlight(JobId job, Instant due) {
    return dues(job).contains(due);
  }

  /// Returns whether an execution of the job other than `due` is in flight.
  public boolean hasOtherInFlight(JobId job, Instant due) {
    return dues(job).stream().anyMatch(other -> !other.equals(due));
  }

  /// Returns whether nothing is in flight.
  public synchronized boolean isEmpty() {
    return byJob.isEmpty();
  }

  /// Returns the latest planned start time of any call, or null if nothing is in flight.
  public synchronized @Nullable Instant startedUntil() {
    return byJob.isEmpty() ? null : startedUntil;
  }

  /// Returns the latest planned start time among the calls in flight of each slot.
  public synchronized List<SlotCommand.InFlight> bySlot() {
    SortedMap<Long, Instant> latest = new TreeMap<>();
    calls.forEach((entry, call) -> {
      if (call.stage != Stage.WITHHELD) {
        latest.merge(entry.slot(), entry.at(), (one, other) -> one.isAfter(other) ? one : other);
      }
    });
    return latest.entrySet().stream()
        .map(slot -> new SlotCommand.InFlight(slot.getKey(), slot.getValue()))
        .toList();
  }
}
