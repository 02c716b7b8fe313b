package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.consensus.codec.RequestOrigin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;

/// The commands whose results callers on this node are waiting for.
///
/// ## When a command is known to be lost
///
/// A request completes when this node applies the entry that contains it, whichever node proposed
/// the entry, so the request gets its result even if the leader fails. An entry records the term in
/// which it was proposed, and is void if it is logged in another term. Terms never decrease in the
/// log. Therefore, if a request was sent in one term and this node applies an entry of a later term
/// without having seen the request, the request will never be applied. It can be resent without the
/// risk of being applied twice, so a failover delays a client but doesn't leave the outcome
/// unknown.
///
/// Thread-safe.
public final class PendingRequests {
  private final long process = 1 + ThreadLocalRandom.current().nextLong(Long.MAX_VALUE - 1);
  private final AtomicLong last = new AtomicLong();
  private final Map<Long, PendingRequest> open = new ConcurrentHashMap<>();
  private final Duration timeout;
  private final Tracing tracing;

  /// @param timeout how long a request may be pending
  public PendingRequests(Duration timeout, Tracing tracing) {
    this.timeout = timeout;
    this.tracing = tracing;
  }

  /// Returns the random number that identifies this process.
  long process() {
    return process;
  }

  public PendingRequest add(Command command) {
    return add(command, false);
  }

  PendingRequest add(Command command, boolean isDeferred) {
    long deadline = System.nanoTime() + timeout.toNanos();
    PendingRequest request =
        new PendingRequest(
            last.incrementAndGet(), command, tracing.proposal(command), deadline, isDeferred);
    open.put(request.number(), request);
    return request;
  }

  /// Completes this process's requests in an applied entry.
  ///
  /// @param took the duration of the transaction that applied the entry
  /// @return the positions in `replies` of this process's requests that had already failed
  List<Integer> respond(
      List<RequestOrigin> origins, List<Reply> replies, LogPosition position, Duration took) {
    List<Integer> unclaimed = new ArrayList<>(0);
    int at = 0;
    for (RequestOrigin origin : origins) {
      for (int i = 0; origin.process() == process && i < origin.count(); i++) {
        PendingRequest request = open.remove(origin.first() + i);
        if (request != null) {
          request.trace().applied(position, took);
          request.trace().ended(null);
        }
        if (request == null || !request.response().complete(replies.get(at + i))) {
          unclaimed.add(at + i);
        }
      }
      at += origin.count();
    }
    return unclaimed;
  }

  /// Fails a request with a problem.
  void refuse(PendingRequest request, Problem problem) {
    fail(request, new ProblemException(problem));
  }

  /// Fails a request with an exception.
  void fail(PendingRequest request, RuntimeException failure) {
    open.remove(request.number());
    request.trace().ended(failure);
    request.response().completeExceptionally(failure);
  }

  /// Returns the pending requests that were sent before `term`, marked as unsent so that they can
  /// be resent. Called after an entry of `term` was applied.
  public List<PendingRequest> lostBefore(long term) {
    List<PendingRequest> lost = new ArrayList<>();
    for (PendingRequest request : open.values()) {
      if (request.lostBefore(term)) {
        lost.add(request);
      }
    }
    return lost;
  }

  /// Fails all sent requests. Called after a snapshot has made this node skip entries. The requests
  /// may be in the skipped entries, so their outcome is unknown, and resending them could apply
  /// them twice.
  public void failSentRequests() {
    Problem unknown =
        Problem.of(
            Problem.Kind.UNAVAILABLE,
            "this node was too far behind to see the request's outcome; it may or may not take effect");
    open.values().stream()
        .filter(PendingRequest::mayBeLogged)
        .forEach(request -> refuse(request, unknown));
  }

  /// Fails the requests that have timed out.
  public void expire() {
    long now = System.nanoTime();
    for (PendingRequest request : open.values()) {
      if (request.isLate(now)) {
        refuse(request, Problem.of(Problem.Kind.UNAVAILABLE, timeoutMessage(request)));
      }
    }
  }

  private String timeoutMessage(PendingRequest request) {
    return request.withdraw()
        ? "no leader accepted the request within " + timeout.toSeconds() + " s; it had no effect"
        : "the request was not confirmed within "
            + timeout.toSeconds()
            + " s; it may or may not take effect";
  }

  /// Fails the requests, because this node has lost its leader for the given reason. One that could
  /// still enter the log after its client's next request stays until a later call.
  public void giveUp(String reason) {
    long now = System.nanoTime();
    for (PendingRequest request : open.values()) {
      boolean isWithdrawn = request.withdraw();
      if (isWithdrawn || !request.hasCopyInTransit(now)) {
        String effect = isWithdrawn ? "had no effect" : "may or may not take effect";
        refuse(request, Problem.of(Problem.Kind.UNAVAILABLE, reason + "; the request " + effect));
      }
    }
  }

  /// Records that a request is being sent to the leader of `term`. Returns false if it must not be,
  /// and fails it if that is because its client has gone.
  boolean send(PendingRequest request, long term) {
    if (request.withdrawIfAbandoned()) {
      refuse(
          request,
          Problem.of(
              Problem.Kind.UNAVAILABLE,
              "the client closed its side of the connection; the request had no effect"));
    }
    return request.sent(term);
  }

  /// Fails all requests because this node is shutting down.
  void close() {
    Problem shuttingDown = Problem.of(Problem.Kind.UNAVAILABLE, "this node is shutting down");
    open.values().forEach(request -> refuse(request, shuttingDown));
  }

  boolean isEmpty() {
    return open.isEmpty();
  }
}
