package io.scheduleddb.scheduler.testclock;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Makes calls through another call sender, but reports their duration as measured by the test
/// clock. The duration is zero unless [#take] has configured one for the URL. If the real response
/// arrives before that duration has passed on the test clock, the response is held, and [#respond]
/// reports it once the duration has passed. Thread-safe.
final class TimedCallSender implements CallSender {
  private final CallSender callSender;
  private final InstantSource clock;
  private final Runnable wake;
  private final Map<String, Duration> durations = new LinkedHashMap<>();
  private final List<Call> early = new ArrayList<>();
  private int inFlight;
  private long count;
  private long aborts;

  /// Creates a call sender.
  ///
  /// @param wake is called when a call has ended
  TimedCallSender(CallSender callSender, InstantSource clock, Runnable wake) {
    this.callSender = callSender;
    this.clock = clock;
    this.wake = wake;
  }

  /// Sets the duration of future calls to URLs that start with `url`.
  synchronized void take(String url, Duration duration) {
    durations.put(url, duration);
  }

  private synchronized Duration duration(String url) {
    return durations.entrySet().stream()
        .filter(each -> url.startsWith(each.getKey()))
        .max(Comparator.comparingInt(each -> each.getKey().length()))
        .map(Map.Entry::getValue)
        .orElse(Duration.ZERO);
  }

  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    Instant start = clock.instant();
    Duration duration = duration(delivery.target().url());
    Duration timeout = delivery.target().timeout();
    Call call = new Call(caller, start, start.plus(duration), start.plus(timeout));
    synchronized (this) {
      inFlight++;
      count++;
    }
    Ongoing ongoing = callSender.deliver(delivery, call);
    return () -> abort(call, ongoing);
  }

  private void abort(Call call, Ongoing ongoing) {
    boolean responded;
    synchronized (this) {
      aborts++;
      responded = early.remove(call);
    }
    if (responded) {
      call.caller.ended(call.cut(clock.instant(), ErrorType.CANCELLED));
    } else {
      ongoing.abort();
    }
  }

  /// Reports the held responses that are now due; returns whether there were any.
  boolean respond() {
    Instant now = clock.instant();
    List<Call> over;
    synchronized (this) {
      over = early.stream().filter(call -> !call.end().isAfter(now)).toList();
      early.removeAll(over);
    }
    over.forEach(call -> call.caller.ended(call.result()));
    return !over.isEmpty();
  }

  /// Returns when the next held response is due, or [Instant#MAX] if there is none.
  synchronized Instant next() {
    return early.stream().map(Call::end).min(Comparator.naturalOrder()).orElse(Instant.MAX);
  }

  /// Returns whether any call is in flight.
  synchronized boolean isBusy() {
    return inFlight > 0;
  }

  /// Returns the number of calls so far.
  synchronized long count() {
    return count;
  }

  /// Returns how often calls have been started or aborted. Either can end a call during a step of
  /// the scheduler, which then sees the result only in its next step.
  synchronized long actions() {
    return count + aborts;
  }

  private void over() {
    synchronized (this) {
      inFlight--;
    }
    wake.run();
  }

  /// A call whose start and end are measured by the test clock.
  private final class Call implements Caller {
    private final Caller caller;
    private final Instant start;
    private final Instant response;
    private final Instant deadline;
    private Attempt.@Nullable Result real;

    Call(Caller caller, Instant start, Instant response, Instant deadline) {
      this.caller = caller;
      this.start = start;
      this.response = response;
      this.deadline = deadline;
    }

    private Instant end() {
      return response.isBefore(deadline) ? response : deadline;
    }

    private Attempt.Result result() {
      Attempt.Result actual = real;
      return actual == null || (response.isAfter(start) && !response.isBefore(deadline))
          ? cut(deadline, ErrorType.TIMEOUT)
          : new Attempt.Result(
              start,
              response,
              actual.httpStatus(),
              actual.excerpt(),
              actual.errorType(),
              actual.errorMessage(),
              actual.retryAfter());
    }

    private Attempt.Result cut(Instant end, ErrorType why) {
      String text = "the call takes " + Duration.between(start, response) + " on the test clock";
      return new Attempt.Result(start, end, 0, null, why, text, null);
    }

    @Override
    public boolean mayStart() {
      return caller.mayStart();
    }

    @Override
    public void withheld() {
      caller.withheld();
      over();
    }

    @Override
    public void ended(Attempt.Result result) {
      real = result;
      if (response.isAfter(start) && result.errorType() != ErrorType.CANCELLED) {
        synchronized (TimedCallSender.this) {
          early.add(this);
        }
      } else {
        caller.ended(result());
      }
      over();
    }
  }

  @Override
  public @Nullable String rejectionReason(String url) {
    return callSender.rejectionReason(url);
  }

  @Override
  public void drain(Duration timeout) {
    callSender.drain(timeout);
  }

  @Override
  public void close() {
    callSender.close();
  }
}
