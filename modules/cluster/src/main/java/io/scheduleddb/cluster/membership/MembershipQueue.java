package io.scheduleddb.cluster.membership;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// The leader's queue of membership requests that have not started. Thread-safe.
final class MembershipQueue {
  /// A request and the future that its callers wait for.
  record Pending(MembershipRequest request, CompletableFuture<Void> done) {}

  private final int limit;
  private final SequencedMap<String, Pending> waiting = new LinkedHashMap<>();

  MembershipQueue(int limit) {
    this.limit = limit;
  }

  /// Adds a request. If a request with the same key is already queued, the new request replaces it,
  /// and both callers get the same future.
  synchronized CompletableFuture<Void> add(MembershipRequest request) {
    Pending earlier = waiting.get(request.key());
    if (earlier == null && waiting.size() >= limit) {
      return CompletableFuture.failedFuture(
          new ProblemException(
              Kind.UNAVAILABLE,
              "too many membership changes are queued (limit: %d)".formatted(limit)));
    }
    Pending pending =
        new Pending(request, earlier == null ? new CompletableFuture<>() : earlier.done());
    waiting.put(request.key(), pending);
    return pending.done();
  }

  synchronized boolean isEmpty() {
    return waiting.isEmpty();
  }

  /// Removes and returns the first request, or returns null.
  synchronized @Nullable Pending next() {
    Map.Entry<String, Pending> first = waiting.pollFirstEntry();
    return first == null ? null : first.getValue();
  }

  /// Rejects all queued requests.
  void refuse(String reason) {
    for (Pending each = next(); each != null; each = next()) {
      each.done().completeExceptionally(new ProblemException(Kind.UNAVAILABLE, reason));
    }
  }
}
