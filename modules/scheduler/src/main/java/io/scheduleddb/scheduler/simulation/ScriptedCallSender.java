package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.service.JobSimulation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A call sender that makes no calls and returns scripted responses. Calls end only in [#work]. The
/// call of a callback gets 202 immediately, and continues in [ScriptedLeases].
final class ScriptedCallSender implements CallSender {
  private static final int ACCEPTED = 202;
  private static final int UNAVAILABLE = 503;

  private final JobSimulation.Receiver receiver;
  private final ScriptedLeases leases;
  private final InstantSource clock;
  private final Map<Instant, List<Instant>> calls = new HashMap<>();
  private List<Call> open = new ArrayList<>();
  private int count;

  private record Call(Caller caller, Instant start, Instant end, int status, boolean aborted) {}

  ScriptedCallSender(JobSimulation.Receiver receiver, ScriptedLeases leases, InstantSource clock) {
    this.leases = leases;
    this.receiver = receiver;
    this.clock = clock;
  }

  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    if (!caller.mayStart()) {
      caller.withheld();
      return () -> {};
    }
    Instant now = clock.instant();
    int status = attempt(delivery.due());
    Callback callback = delivery.callback();
    if (callback != null) {
      String token = callback.url().substring(callback.url().lastIndexOf('/') + 1);
      leases.begin(token, Objects.requireNonNull(delivery.target().lease()), status);
      open.add(new Call(caller, now, now, ACCEPTED, false));
      return () -> {};
    }
    Duration timeout = delivery.target().timeout();
    boolean late = receiver.responseTime().compareTo(timeout) >= 0;

    Instant end = now.plus(late ? timeout : receiver.responseTime());
    open.add(new Call(caller, now, end, late ? 0 : status, false));
    return () -> abort(caller);
  }

  /// Counts an attempt of the execution at `due`, and returns the status that the script gives it.
  int attempt(Instant due) {
    calls.computeIfAbsent(due, _ -> new ArrayList<>(1)).add(clock.instant());
    return ++count <= receiver.failures() ? UNAVAILABLE : receiver.status();
  }

  private void abort(Caller caller) {
    open.replaceAll(call ->
        call.caller.equals(caller) ? new Call(caller, call.start, clock.instant(), 0, true) : call);
  }

  /// Ends the calls whose end time has been reached; returns whether there were any.
  boolean work() {
    Instant now = clock.instant();
    if (next().isAfter(now)) {
      return false;
    }
    List<Call> over = open.stream().filter(call -> !call.end.isAfter(now)).toList();
    open = new ArrayList<>(open.stream().filter(call -> call.end.isAfter(now)).toList());
    over.forEach(call -> call.caller.ended(result(call)));
    return true;
  }

  private static Attempt.Result result(Call call) {
    ErrorType error =
        call.aborted
            ? ErrorType.CANCELLED
            : call.status == 0
                ? ErrorType.TIMEOUT
                : call.status / 100 == 2 ? null : ErrorType.HTTP_ERROR;
    return new Attempt.Result(call.start, call.end, call.status, null, error, null, null);
  }

  /// Returns when the next call ends, or [Instant#MAX] if none is in flight.
  Instant next() {
    return open.stream().map(Call::end).min(Instant::compareTo).orElse(Instant.MAX);
  }

  /// Drops the calls in flight without reporting their results, as a crash does.
  void forget() {
    open.clear();
  }

  int count() {
    return count;
  }

  /// Returns the start times of the calls for the execution at `due`.
  List<Instant> calls(Instant due) {
    return calls.getOrDefault(due, List.of());
  }

  @Override
  public void drain(Duration timeout) {}

  @Override
  public void close() {}
}
