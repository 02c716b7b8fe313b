package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Duration;

/// Delays the response to a pause while a deposed leader, which doesn't know of it, may start
/// calls.
public final class PauseBarrier {
  private static final Duration POLL = Duration.ofMillis(50);

  /// Longer than any fence window, so the wait can end even if this node learns nothing more.
  private static final Duration MAX_WAIT = Duration.ofSeconds(7);

  private PauseBarrier() {}

  /// Returns immediately, except in the first seconds after a failover.
  public static void await(ApiRequest request) {
    DeliveryService deliveries = request.parts().services().deliveries();
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (deliveries.deposedLeaderMayCall() && deadline - System.nanoTime() > 0) {
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node is stopping");
      }
    }
  }
}
