package io.scheduleddb.web.http;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.service.DeliveryService;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Delays the response to a request that [may stop work][Endpoint.Effect#MAY_STOP_WORK] while a
/// process that doesn't know of it may still start that work: a deposed leader in the first seconds
/// after a failover, or a worker that has just been given the lease.
///
/// The change is applied first, so that the new leader starts none of those calls. The response
/// then waits without its slot and its working memory, or the requests that wait for those would be
/// applied too late. A refusal waits too, because "not found" tells a client that repeats a
/// deletion that it has succeeded.
///
/// One instance belongs to one request, and is confined to its thread.
public final class StopBarrier {
  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration WORKER_POLL = Duration.ofMillis(5);

  /// Longer than any fence window, so the wait can end even if this node learns nothing more.
  private static final Duration MAX_WAIT = Duration.ofSeconds(7);

  private record Armed(DeliveryService deliveries, @Nullable NamespaceName namespace) {}

  private @Nullable Armed armed;

  StopBarrier() {}

  /// Makes the request's response wait.
  void arm(DeliveryService deliveries, @Nullable NamespaceName namespace) {
    armed = new Armed(deliveries, namespace);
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
    if (armed instanceof Armed(var deliveries, var namespace)) {
      armed = null;
      waitWhile(
          () -> deliveries.workerMayStartStoppedJob(namespace),
          WORKER_POLL,
          LeaseRequest.START_WINDOW);
      waitWhile(deliveries::deposedLeaderMayCall, POLL, MAX_WAIT);
    }
  }

  private static void waitWhile(BooleanSupplier mayStart, Duration poll, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (mayStart.getAsBoolean() && deadline - System.nanoTime() > 0) {
      try {
        Thread.sleep(poll);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node is stopping");
      }
    }
  }
}
