package io.scheduleddb.web.access;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/// Slows down attempts to guess API keys. The first few invalid keys from an address may be
/// mistakes; after that, each error response is delayed by a second. Requests with a valid key are
/// never delayed.
final class RefusalDelay {
  /// The number of failures per [#WINDOW] that aren't delayed.
  static final int FREE = 10;

  static final Duration WINDOW = Duration.ofMinutes(1);
  private static final Duration DELAY = Duration.ofSeconds(1);

  /// Beyond this many addresses, the least recently seen is evicted.
  private static final int MAX_ADDRESSES = 10_000;

  /// Beyond this many delayed requests, further ones get 503 immediately.
  private static final int MAX_DELAYED_REQUESTS = 100;

  private final LongSupplier nanoTime;
  private final Semaphore waiting = new Semaphore(MAX_DELAYED_REQUESTS);
  private final Map<String, Count> counts =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Count> eldest) {
          return size() > MAX_ADDRESSES;
        }
      };

  private record Count(long since, int refused) {}

  RefusalDelay(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /// Records a failure from `address` and blocks until the error response may be sent.
  void refused(String address) {
    if (!isTooMany(address)) {
      return;
    }
    if (!waiting.tryAcquire()) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "too many concurrent requests with an invalid API key");
    }
    try {
      Thread.sleep(DELAY);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      waiting.release();
    }
  }

  /// Records a failure and returns whether its response must be delayed.
  boolean isTooMany(String address) {
    long now = nanoTime.getAsLong();
    synchronized (counts) {
      Count before = counts.remove(address);
      Count after =
          before == null || now - before.since > WINDOW.toNanos()
              ? new Count(now, 1)
              : new Count(before.since, before.refused + 1);
      counts.put(address, after);
      return after.refused > FREE;
    }
  }
}
