package io.scheduleddb.delivery;

import io.scheduleddb.api.delivery.CallSender;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Makes HTTP/1.1 calls, each on its own virtual thread. It never follows redirects or resends a
/// request within a call. Thread-safe.
public final class HttpCallSender implements CallSender {
  private final CallContext context;
  private final Set<HttpCall> calls = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  public HttpCallSender(CallSenderOptions options) {
    this.context = new CallContext(options);
  }

  /// Starts a call. After [#close], reports `CANCELLED` without making the call.
  @Override
  public Ongoing deliver(Delivery delivery, Caller caller) {
    HttpCall call = new HttpCall(delivery, caller, context);
    calls.add(call);
    if (closed) {
      call.cancel();
    }
    Thread.ofVirtual()
        .name("delivery-" + delivery.job())
        .start(() -> {
          try {
            call.run();
          } finally {
            calls.remove(call);
          }
        });
    return call::cancel;
  }

  @Override
  public @Nullable String rejectionReason(String url) {
    return context.rejectionReason(url);
  }

  /// Waits only for the calls in flight now, not for those that start later.
  @Override
  public void drain(Duration gracePeriod) {
    List<HttpCall> running = List.copyOf(calls);
    long deadline = System.nanoTime() + gracePeriod.toNanos();
    try {
      for (HttpCall call : running) {
        call.awaitReport(deadline - System.nanoTime());
      }
      running.forEach(HttpCall::cancel);
      for (HttpCall call : running) {
        call.awaitReport(Long.MAX_VALUE);
      }
    } catch (InterruptedException e) {
      running.forEach(HttpCall::cancel);
      Thread.currentThread().interrupt();
    }
  }

  /// Aborts the calls in flight, waits for their results, and closes all connections.
  @Override
  public void close() {
    closed = true;
    drain(Duration.ZERO);
    context.close();
  }
}
