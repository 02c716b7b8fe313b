package io.scheduleddb.client.http;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** One request on one connection, which reports how it ends unless it is cancelled. */
// The callbacks report every outcome, so the futures that they return can be ignored.
@SuppressWarnings("FutureReturnValueIgnored")
final class Attempt {
  /** Extra time to read the body of a response whose headers arrived just before the limit. */
  private static final Duration GRACE = Duration.ofMillis(50);

  private final int node;
  private final Connections connections;
  private final Duration limit;
  private final CompletableFuture<Received> sent;
  private final long startNanos = System.nanoTime();

  /** Creates an attempt for a request that is being sent to the URL with the index {@code node}. */
  Attempt(int node, Connections connections, Duration limit, CompletableFuture<Received> sent) {
    this.node = node;
    this.connections = connections;
    this.limit = limit;
    this.sent = sent;
  }

  int node() {
    return node;
  }

  Connections connections() {
    return connections;
  }

  long elapsedNanos() {
    return System.nanoTime() - startNanos;
  }

  /** Calls one of the listeners, on any thread. */
  void onEnd(Consumer<Received> onResponse, Consumer<FailedAttempt> onFailure) {
    sent.whenComplete((received, thrown) -> {
      if (thrown == null) {
        onResponse.accept(received);
      } else if (!sent.isCancelled()) {
        onFailure.accept(FailedAttempt.of(thrown));
      }
    });
    // The HTTP client's own timeout distinguishes connect failures, but does not cover the body.
    ifOpenAfter(
        limit.plus(GRACE),
        () -> {
          if (sent.cancel(true)) {
            onFailure.accept(FailedAttempt.of(new TimeoutException()));
          }
        });
  }

  /** Runs an action on another thread if the attempt hasn't ended after this delay. */
  void ifOpenAfter(Duration delay, Runnable action) {
    sent.handle((received, thrown) -> false)
        .completeOnTimeout(true, delay.toNanos(), TimeUnit.NANOSECONDS)
        .thenAccept(isOpen -> {
          if (isOpen) {
            // All timeouts share the timer's thread, which must not block.
            DedicatedThreads.executor().execute(action);
          }
        });
  }

  /** Closes the connection, unless the response has arrived. */
  void cancel() {
    sent.cancel(true);
  }
}
