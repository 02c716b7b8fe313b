package io.scheduleddb.api.lease;

import io.scheduleddb.api.step.ResumableHandlers;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A worker's request for executions.
///
/// @param queue the qualified name of the queue
/// @param handlers the handlers that the worker can run, sorted and without duplicates
/// @param worker the name that the worker gave itself, if any
/// @param max the most leases that the worker can start at once
/// @param requestId makes the request repeatable: a request with the same queue, worker and ID
///   returns the same leases while they are open
/// @param prefetch the most further leases, which wait in the worker
public record LeaseRequest(
    String queue,
    List<String> handlers,
    @Nullable String worker,
    int max,
    @Nullable String requestId,
    int prefetch) {
  public static final int MAX_LEASES = 100;
  public static final int MAX_HANDLERS = 100;

  /// A worker starts a lease that it holds ahead within this time of sending its poll, or releases
  /// it. The SDKs keep a margin.
  public static final Duration START_WINDOW = Duration.ofSeconds(1);

  public LeaseRequest {
    handlers = handlers.stream().distinct().sorted().toList();
  }

  /// Creates a request that leases nothing ahead.
  public LeaseRequest(
      String queue,
      List<String> handlers,
      @Nullable String worker,
      int max,
      @Nullable String requestId) {
    this(queue, handlers, worker, max, requestId, 0);
  }

  public LeaseRequest withPrefetch(int leases) {
    return leases == prefetch
        ? this
        : new LeaseRequest(queue, handlers, worker, max, requestId, leases);
  }

  /// Returns the most leases in the response.
  public int total() {
    return Math.min(MAX_LEASES, max + prefetch);
  }

  /// Returns whether the worker can continue an execution that has steps.
  public boolean isResumable() {
    return handlers.stream().anyMatch(ResumableHandlers::isMarked);
  }

  /// Estimates the heap that a list of handlers takes.
  public static long heapBytes(List<String> handlers) {
    return handlers.stream().mapToLong(each -> 48 + each.length()).sum();
  }
}
