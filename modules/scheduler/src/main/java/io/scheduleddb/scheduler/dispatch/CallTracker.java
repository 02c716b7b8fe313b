package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Command.Verdict;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The calls of this epoch, from their start until the log has settled what came of them.
public final class CallTracker {
  private final JobLocks holds;
  private final AttemptRecorder reports;
  private final Courier courier;
  private final Tracing tracing;
  private final DeliveryFence fence;
  private final Inbox inbox;
  private final InstantSource clock;
  private final Map<SlotEntry, Started> unsettled = new HashMap<>();

  /// Those that may have been made, by the jobs that they are of.
  private final Map<SlotEntry, JobId> lost = new HashMap<>();

  /// @param replaced why it was broken off; null for a call that wasn't
  private record Started(InFlightAttempt flight, Courier.Ongoing call, @Nullable String replaced) {}

  public CallTracker(
      JobLocks holds,
      AttemptRecorder reports,
      Courier courier,
      Tracing tracing,
      DeliveryFence fence,
      Inbox inbox,
      InstantSource clock) {
    this.holds = holds;
    this.reports = reports;
    this.courier = courier;
    this.tracing = tracing;
    this.fence = fence;
    this.inbox = inbox;
    this.clock = clock;
  }

  /// Forgets all calls; those under way end unheard.
  void clear() {
    unsettled.clear();
    lost.clear();
    holds.clear();
    reports.clear();
  }

  /// Makes the call; false, and no call, while its job is held.
  ///
  /// @param trace the span of the grant; null when it has none
  boolean start(InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    // First, because it may be deferred.
    List<Command> advance = reports.advance(flight);
    holds.aboutToStart(entry.at());
    if (!holds.start(job.id(), job.spec().placement().queue(), entry.due())) {
      return false;
    }
    found(entry);
    reports.started(flight, advance);
    Tracing.Sending sending = tracing.sending(job, entry, flight.fence(), trace);
    Courier.Ongoing call =
        courier.deliver(
            delivery(flight, grant, sending.context()),
            new CourierCallback(flight, sending, fence, inbox, clock));
    unsettled.put(entry, new Started(flight, call, null));
    return true;
  }

  /// When it matters to the millisecond when a request is written, this node writes it.
  private static Courier.Delivery delivery(
      InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    return new Courier.Delivery(
        job.id(),
        job.spec().schedule().recurring(),
        job.spec().target(),
        entry.due(),
        entry.attempt(),
        WebhookIds.of(job.id(), entry.due()),
        flight.fence(),
        trace,
        job.spec().placement().queue(),
        List.of(),
        flight.paced() ? List.of() : grant.owners(),
        false);
  }

  /// Whether a call for this entry was started, and isn't settled.
  boolean isUnderWay(SlotEntry entry) {
    return unsettled.containsKey(entry);
  }

  /// As [Courier#canDeliver].
  boolean canDeliver(Job job) {
    return courier.canDeliver(job);
  }

  /// Whether a call of another occurrence of its job is under way. One of its own that was lost
  /// counts as under way, and is what it is to make anew.
  boolean isBusyBeside(SlotEntry entry, Job job) {
    return holds.isInFlightBeside(job.id(), entry.due());
  }

  /// Breaks the call for this entry off, if there is one: its occurrence ends for this `reason`.
  void replace(SlotEntry entry, String reason) {
    Started started = unsettled.get(entry);
    if (started != null && started.replaced == null) {
      unsettled.put(entry, new Started(started.flight, started.call, reason));
      started.call.abort();
    }
  }

  /// What follows from the end of a call, when it isn't broken off `verdict`: no further attempt
  /// for one that is.
  Verdict verdict(InFlightAttempt flight, Attempt.Result result, Verdict verdict) {
    Started started = unsettled.get(flight.entry());
    String replaced = started == null ? null : started.replaced;
    boolean ends = verdict instanceof Verdict.Retry || result.errorType() == ErrorType.CANCELLED;
    return replaced != null && ends ? new Verdict.Final(Outcome.CANCELLED, replaced) : verdict;
  }

  /// A call wasn't made after all; false when nobody waits for it any more.
  boolean withheld(InFlightAttempt flight) {
    boolean known = unsettled.remove(flight.entry()) != null;
    if (known) {
      holds.end(flight.job().id(), flight.entry().due());
    }
    return known;
  }

  /// A call may have been made or not, and can't be started any more; false when nobody waits for
  /// it any more. Until it starts anew or is settled, its occurrence counts as under way.
  boolean lost(InFlightAttempt flight) {
    boolean known = unsettled.remove(flight.entry()) != null;
    if (known) {
      lost.put(flight.entry(), flight.job().id());
    }
    return known;
  }

  /// A lost call isn't waited for any more.
  private void found(SlotEntry entry) {
    JobId job = lost.remove(entry);
    if (job != null) {
      holds.end(job, entry.due());
    }
  }

  /// Records what came of a call. Until the log has that, its payload isn't kept: others are called
  /// meanwhile.
  void record(InFlightAttempt flight, Command.RecordAttempt attempt) {
    Started started = unsettled.get(flight.entry());
    if (started != null) {
      InFlightAttempt over = flight.over();
      unsettled.put(flight.entry(), new Started(over, () -> {}, started.replaced));
      reports.ended(over, attempt);
    }
  }

  /// The log has the occurrence that follows `due`.
  void advanced(long job, Instant due) {
    reports.advanced(job, due);
  }

  /// The log has settled an entry; true when a job is no longer held because of it.
  boolean settled(SlotEntry entry) {
    found(entry);
    Started started = unsettled.remove(entry);
    if (started == null) {
      return false;
    }
    holds.end(started.flight.job().id(), entry.due());
    return reports.settled(started.flight);
  }

  boolean allSettled() {
    return unsettled.isEmpty() && lost.isEmpty();
  }

  /// What the log knows nothing of yet, by slot.
  List<Command.UnderWay> underWay() {
    SortedMap<Long, Instant> latest = new TreeMap<>();
    Stream.concat(unsettled.keySet().stream(), lost.keySet().stream())
        .forEach(entry ->
            latest.merge(
                entry.slot(), entry.at(), (one, other) -> one.isAfter(other) ? one : other));
    return latest.entrySet().stream()
        .map(slot -> new Command.UnderWay(slot.getKey(), slot.getValue()))
        .toList();
  }
}
