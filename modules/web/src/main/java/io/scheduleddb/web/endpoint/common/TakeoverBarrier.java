package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.DeliveryService;
import io.scheduleddb.web.http.ApiRequest;
import java.time.Duration;
import java.util.function.Supplier;

/// Delays the response to a pause, a replacement or a deletion while a deposed leader, which
/// doesn't know of it, may start calls. The change is applied first, so that the new leader starts
/// none.
public final class TakeoverBarrier {
  private static final Duration POLL = Duration.ofMillis(50);

  /// Longer than any fence window, so the wait can end even if this node learns nothing more.
  private static final Duration MAX_WAIT = Duration.ofSeconds(7);

  /// A response is held as an object, as text and as a copy for the socket.
  private static final int MEMORY_PER_RESPONSE_BYTE = 4;

  private TakeoverBarrier() {}

  /// Returns whether a deposed leader could call a job. No change to other jobs has to wait.
  public static boolean appliesTo(ApiRequest request, JobId id) {
    return request.parts().services().deliveries().makesCalls(id);
  }

  /// Runs a replacement of a job, and waits if its previous version made calls.
  public static Reply.Stored replace(
      ApiRequest request, JobId id, Supplier<Reply.Stored> replacement) {
    boolean madeCalls = appliesTo(request, id);
    Reply.Stored stored = replacement.get();
    if (madeCalls && !stored.created()) {
      await(request, stored.job().spec().length());
    }
    return stored;
  }

  /// Returns immediately, except in the first seconds after a failover.
  public static void await(ApiRequest request) {
    await(request, 0);
  }

  /// Like [#await(ApiRequest)], for a response of about `responseBytes`. The request's other memory
  /// is freed, or the requests that wait for it would be applied too late to stop their calls.
  public static void await(ApiRequest request, long responseBytes) {
    DeliveryService deliveries = request.parts().services().deliveries();
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    while (deliveries.deposedLeaderMayCall() && deadline - System.nanoTime() > 0) {
      request.memory().keep(MEMORY_PER_RESPONSE_BYTE * responseBytes);
      try {
        Thread.sleep(POLL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node is stopping");
      }
    }
  }
}
