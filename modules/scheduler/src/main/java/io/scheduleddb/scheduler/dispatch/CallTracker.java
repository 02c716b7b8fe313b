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
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.OccurrenceCommand;
import io.scheduleddb.api.log.OccurrenceCommand.Verdict;
import io.scheduleddb.api.log.SlotCommand;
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

/// Tracks the calls of this epoch from their start until the log has applied their results.
public final class CallTracker {
  private final JobLocks jobLocks;
  private final AttemptRecorder recorder;
  private final Courier courier;
  private final Tracing tracing;
  private final DeliveryFence fence;
  private final Inbox inbox;
  private final InstantSource clock;
  private final Map<SlotEntry, Started> unsettled = new HashMap<>();

  /// Calls with an unknown result, mapped to their job IDs.
  private final Map<SlotEntry, JobId> lost = new HashMap<>();

  /// @param replaced the reason why the call was aborted, or null if it wasn't
  private record Started(InFlightAttempt flight, Courier.Ongoing call, @Nullable String replaced) {}

  public CallTracker(
      JobLocks jobLocks,
      AttemptRecorder recorder,
      Courier courier,
      Tracing tracing,
      DeliveryFence fence,
      Inbox inbox,
      InstantSource clock) {
    this.jobLocks = jobLocks;
    this.recorder = recorder;
    this.courier = courier;
    this.tracing = tracing;
    this.fence = fence;
    this.inbox = inbox;
    this.clock = clock;
  }

  /// Forgets all calls. The results of calls in flight will be ignored.
  void clear() {
    unsettled.clear();
    lost.clear();
    jobLocks.clear();
    recorder.clear();
  }

  /// Starts a call. Returns false, without starting it, if its job is locked.
  ///
  /// @param trace the span of the grant, or null if it has none
  boolean start(InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    // Do this before changing any state, because it can throw SearchDeferredException.
    List<Command> advance = recorder.advance(flight);
    jobLocks.aboutToStart(entry.at());
    if (!jobLocks.start(job.id(), job.spec().placement().queue(), entry.due())) {
      return false;
    }
    forgetLost(entry);
    recorder.started(flight, advance);
    Tracing.Sending sending = tracing.sending(job, entry, flight.fence(), trace);
    Courier.Ongoing call =
        courier.deliver(
            delivery(flight, grant, sending.context()),
            new CourierCallback(flight, sending, fence, inbox, clock));
    unsettled.put(entry, new Started(flight, call, null));
    return true;
  }

  /// Builds the delivery. A rate-limited call is never delegated, because the exact time of its
  /// request matters.
  private static Courier.Delivery delivery(
      InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    return new Courier.Delivery(
        job.id(),
        job.spec().schedule().recurring(),
        (Target.Http) job.spec().target(),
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

  /// Returns whether a call for this entry has started and isn't settled yet.
  boolean isInFlight(SlotEntry entry) {
    return unsettled.containsKey(entry);
  }

  /// See [Courier#canDeliver].
  boolean canDeliver(Job job) {
    return courier.canDeliver(job);
  }

  /// Returns whether a call of another occurrence of the job is in flight. A lost call of the
  /// entry's own occurrence doesn't count, because the entry is about to repeat that call.
  boolean hasOtherCallInFlight(SlotEntry entry, Job job) {
    return jobLocks.hasOtherInFlight(job.id(), entry.due());
  }

  /// Aborts the call for this entry, if there is one. Its occurrence ends with `reason`.
  void replace(SlotEntry entry, String reason) {
    Started started = unsettled.get(entry);
    if (started != null && started.replaced == null) {
      unsettled.put(entry, new Started(started.flight, started.call, reason));
      started.call.abort();
    }
  }

  /// Returns `CANCELLED` if a newer occurrence aborted the call before the call reached a final
  /// result of its own. Otherwise returns `verdict`.
  Verdict verdict(InFlightAttempt flight, Attempt.Result result, Verdict verdict) {
    Started started = unsettled.get(flight.entry());
    String replaced = started == null ? null : started.replaced;
    boolean ends = verdict instanceof Verdict.Retry || result.errorType() == ErrorType.CANCELLED;
    return replaced != null && ends ? new Verdict.Final(Outcome.CANCELLED, replaced) : verdict;
  }

  /// Notes that a call was not made. Returns false if the call is no longer tracked.
  boolean withheld(InFlightAttempt flight) {
    boolean known = unsettled.remove(flight.entry()) != null;
    if (known) {
      jobLocks.end(flight.job().id(), flight.entry().due());
    }
    return known;
  }

  /// Notes that a call may or may not have been made, and can no longer start. Its occurrence
  /// counts as in flight until it is repeated or settled. Returns false if the call is no longer
  /// tracked.
  boolean lost(InFlightAttempt flight) {
    boolean known = unsettled.remove(flight.entry()) != null;
    if (known) {
      lost.put(flight.entry(), flight.job().id());
    }
    return known;
  }

  /// Stops counting a lost call as in flight.
  private void forgetLost(SlotEntry entry) {
    JobId job = lost.remove(entry);
    if (job != null) {
      jobLocks.end(job, entry.due());
    }
  }

  /// Records the result of a call. Drops the reference to its payload immediately, because new
  /// calls need that memory while the result is being logged.
  void record(InFlightAttempt flight, OccurrenceCommand.RecordAttempt attempt) {
    Started started = unsettled.get(flight.entry());
    if (started != null) {
      InFlightAttempt over = flight.over();
      unsettled.put(flight.entry(), new Started(over, () -> {}, started.replaced));
      recorder.ended(over, attempt);
    }
  }

  /// Notes that the job has advanced past `due`.
  void advanced(long job, Instant due) {
    recorder.advanced(job, due);
  }

  /// Notes that the log has settled an entry. Returns true if that unlocked its job.
  boolean settled(SlotEntry entry) {
    forgetLost(entry);
    Started started = unsettled.remove(entry);
    if (started == null) {
      return false;
    }
    jobLocks.end(started.flight.job().id(), entry.due());
    return recorder.settled(started.flight);
  }

  boolean allSettled() {
    return unsettled.isEmpty() && lost.isEmpty();
  }

  /// For each slot that has unsettled calls, returns the latest planned start time among those
  /// calls.
  List<SlotCommand.InFlight> inFlight() {
    SortedMap<Long, Instant> latest = new TreeMap<>();
    Stream.concat(unsettled.keySet().stream(), lost.keySet().stream())
        .forEach(entry ->
            latest.merge(
                entry.slot(), entry.at(), (one, other) -> one.isAfter(other) ? one : other));
    return latest.entrySet().stream()
        .map(slot -> new SlotCommand.InFlight(slot.getKey(), slot.getValue()))
        .toList();
  }
}
