package io.scheduleddb.web.http;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.DeliveryService;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Delays the response to a request that [may stop work][Endpoint.Effect#MAY_STOP_WORK] while a
/// deposed leader, which doesn't know of it, may start calls. That lasts for the first seconds
/// after a failover.
///
/// The change is applied first, so that the new leader starts none of those calls. The response
/// then waits without its slot and its working memory, or the requests that wait for those would be
/// applied too late. A refusal waits too, because "not found" tells a client that repeats a
/// deletion that it has succeeded.
///
/// One instance belongs to one request, and is confined to its thread.
public final class TakeoverBarrier {
  private static final Duration POLL = Duration.ofMillis(50);

  /// Longer than any fence window, so the wait can end even if this node learns nothing more.
  private static final Duration MAX_WAIT = Duration.ofSeconds(7);

  private @Nullable DeliveryService deliveries;

  TakeoverBarrier() {}

  /// Makes the request's response wait.
  void arm(DeliveryService service) {
    deliveries = service;
  }

  /// Returns `response` once it may be sent. One that reports a new job or a failure of the server
  /// promises nothing about calls, and doesn't wait.
  ApiResponse pass(ApiResponse response, String path) {
    if (response.created() > 0 || response.status().code() >= 500) {
      return response;
    }
    try {
      await();
      return response;
    } catch (ProblemException refusal) {
      return ProblemWriter.respond(refusal.problem(), path);
    }
  }

  /// Waits now, for an endpoint whose response depends on when the wait ends. Call it after the
  /// request's last change.
  public void await() {
    DeliveryService service = deliveries;
    deliveries = null;
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (service != null && service.deposedLeaderMayCall() && deadline - System.nanoTime() > 0) {
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node is stopping");
      }
    }
  }
}
