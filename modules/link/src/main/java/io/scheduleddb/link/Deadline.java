package io.scheduleddb.link;

import io.scheduleddb.api.cluster.PeerLinkException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// A deadline that is extended whenever data arrives, so that a slow transfer continues but a
/// stalled one times out.
final class Deadline {
  /// [#extend] can also move the deadline closer, when the first data follows a long preparation.
  private static final Duration RECHECK = Duration.ofSeconds(1);

  private volatile long nanos;

  Deadline(Duration timeout) {
    nanos = System.nanoTime() + timeout.toNanos();
  }

  void extend(Duration timeout) {
    nanos = System.nanoTime() + timeout.toNanos();
  }

  /// Waits for the response from `address`, or throws a [PeerLinkException] at the deadline.
  <T> T await(CompletableFuture<T> exchange, String address) throws ExecutionException {
    while (true) {
      long left = nanos - System.nanoTime();
      if (left <= 0) {
        throw PeerResponses.badResponse(address, "stopped sending data");
      }
      try {
        return exchange.get(Math.min(left, RECHECK.toNanos()), TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        // The deadline may have moved in the meantime.
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new PeerLinkException("interrupted while downloading from " + address, true);
      }
    }
  }
}
