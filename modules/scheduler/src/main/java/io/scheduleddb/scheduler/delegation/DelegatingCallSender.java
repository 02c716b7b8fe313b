package io.scheduleddb.scheduler.delegation;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Makes calls locally while few are in flight, and offers them to delegates when the leader is
/// busy. Thread-safe.
final class DelegatingCallSender implements CallSender {
  private final CallSender own;
  private final CallPool pool;
  private final int threshold;
  private final AtomicInteger localCalls = new AtomicInteger();

  /// @param threshold the number of calls in flight below which delegating isn't worthwhile
  DelegatingCallSender(CallSender own, CallPool pool, int threshold) {
    this.threshold = threshold;
    this.own = own;
    this.pool = pool;
  }

  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    OfferedCall shared = pool.offer(delivery, caller, threshold - localCalls.get());
    return shared == null ? make(delivery, caller) : shared;
  }

  private Ongoing make(Delivery delivery, Caller caller) {
    localCalls.incrementAndGet();
    return own.deliver(delivery, new Counted(caller));
  }

  /// Makes a call that no delegate has taken.
  void runLocally(OfferedCall call) {
    call.here().begun(make(call.delivery(), call.caller()));
  }

  /// Decrements the number of local calls when a call ends.
  private final class Counted implements Caller {
    private final Caller caller;

    Counted(Caller caller) {
      this.caller = caller;
    }

    @Override
    public boolean mayStart() {
      return caller.mayStart();
    }

    @Override
    public void ended(Attempt.Result result) {
      localCalls.decrementAndGet();
      caller.ended(result);
    }

    @Override
    public void withheld() {
      localCalls.decrementAndGet();
      caller.withheld();
    }

    @Override
    public void lost(String node) {
      localCalls.decrementAndGet();
      caller.lost(node);
    }
  }

  @Override
  public @Nullable String rejectionReason(String url) {
    return own.rejectionReason(url);
  }

  @Override
  public void drain(Duration timeout) {
    own.drain(timeout);
  }

  @Override
  public void close() {
    own.close();
  }
}
