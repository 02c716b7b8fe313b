package io.scheduleddb.link;

import io.scheduleddb.api.Event;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Logs that another node rejects this node's token. It logs at most once a minute, because nodes
/// contact each other several times a second.
final class TokenRefusalReporter {
  private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

  private final AtomicLong lastReport = new AtomicLong(System.nanoTime() - INTERVAL_NANOS);

  void report(String address) {
    long last = lastReport.get();
    long now = System.nanoTime();
    if (now - last >= INTERVAL_NANOS && lastReport.compareAndSet(last, now)) {
      Event.of("token-refused")
          .with("from", address)
          .warn("another node rejected this node's token; CLUSTER_TOKEN must match on all nodes");
    }
  }
}
