package io.scheduleddb.consensus.quorum;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Runs one query on behalf of many concurrent callers. Callers that arrive while a query is in
/// flight share the next one, because the current one started before they arrived. Thread-safe.
final class CoalescedQuery<T> {
  private final Supplier<CompletableFuture<T>> query;
  private final AtomicReference<CompletableFuture<T>> next =
      new AtomicReference<>(new CompletableFuture<>());
  private final AtomicBoolean inFlight = new AtomicBoolean();

  CoalescedQuery(Supplier<CompletableFuture<T>> query) {
    this.query = query;
  }

  /// Returns the result of a query that starts after this call.
  CompletableFuture<T> ask() {
    CompletableFuture<T> joined = next.get().copy();
    start();
    return joined;
  }

  private CompletableFuture<T> runQuery() {
    try {
      return query.get();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  private void start() {
    if (!inFlight.compareAndSet(false, true)) {
      return;
    }
    CompletableFuture<T> round = next.getAndSet(new CompletableFuture<>());
    // The callback completes the round, whether the query succeeds or fails.
    var _ =
        runQuery()
            .whenComplete((result, failure) -> {
              inFlight.set(false);
              if (failure == null) {
                round.complete(result);
              } else {
                round.completeExceptionally(failure);
              }
              // Start the next query for callers that arrived while `inFlight` was still set.
              if (next.get().getNumberOfDependents() > 0) {
                start();
              }
            });
  }
}
