package io.scheduleddb.client.http;

import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request and all its attempts.
 *
 * <p>Nodes are tried in turn, with a backoff only after each full round. Attempts never overlap, so
 * the fields need no lock. A request that is not safe to repeat is retried only if it certainly did
 * not reach the previous node.
 */
// Each callback starts the next step or completes the result, so the futures that callbacks return
// can be ignored.
@SuppressWarnings("FutureReturnValueIgnored")
final class Exchange {
  static final int ATTEMPTS_PER_TIME_LIMIT = 3;

  private static final long FIRST_PAUSE_MS = 50;
  private static final long LONGEST_PAUSE_MS = 2000;

  /** Extra time to read the body of a response whose headers arrived just before the deadline. */
  private static final long GRACE_MS = 50;

  /** The statuses with which a node or proxy reports that it is temporarily unavailable. */
  private static final Set<Integer> UNAVAILABLE = Set.of(502, 503, 504);

  /** Sent by a proxy, or by a node when a namespace is at its quota. The request had no effect. */
  private static final int TOO_MANY = 429;

  private final NodeClient client;
  private final HttpCall call;
  private final long deadline;
  private final boolean startsAtLeader;
  private final CompletableFuture<HttpResult> result = new CompletableFuture<>();
  private final Map<URI, String> failures = new LinkedHashMap<>();
  private int node;
  private int tries;
  private boolean mayHaveArrived;
  private boolean hasTimedOut;
  private final Set<URI> permanentlyFailed = new HashSet<>();
  private long retryAfterMs;
  private @Nullable Throwable cause;

  /**
   * The last response that was valid but incomplete. It is returned if no complete response
   * arrives.
   */
  private HttpResult.@Nullable Response open;

  /** The last response in which a node reported an exceeded quota. */
  private HttpResult.@Nullable Response limit;

  /** The last response in which a node or proxy asked for a retry. */
  private HttpResult.@Nullable Response lastRefusal;

  private volatile @Nullable CompletableFuture<?> current;

  Exchange(NodeClient client, HttpCall call) {
    this.client = client;
    this.call = call;
    OptionalInt leader = call.prefersLeader() ? client.finder().leader() : OptionalInt.empty();
    this.startsAtLeader = leader.isPresent();
    this.node = leader.orElse(client.preferred());
    this.deadline = System.nanoTime() + call.timeLimit().toNanos();
  }

  CompletableFuture<HttpResult> result() {
    return result;
  }

  void start() {
    result.whenComplete((done, thrown) -> {
      CompletableFuture<?> inFlight = current;
      if (result.isCancelled() && inFlight != null) {
        inFlight.cancel(true);
      }
    });
    ask();
  }

  private void ask() {
    client.turns().start(this::startAttempt);
  }

  /** Sends the request to one node unless time has run out, and returns whether it did. */
  private boolean startAttempt() {
    if (result.isDone()) {
      return false;
    }
    if (isLate(0)) {
      // The request waited too long for a permit.
      giveUp();
      return false;
    }
    try {
      askNode();
      return true;
    } catch (RuntimeException e) {
      result.completeExceptionally(e);
      return false;
    }
  }

  private void askNode() {
    URI asked = client.nodes().get(node);
    long before = client.index().seen();
    Duration limit = attemptTimeout();
    CompletableFuture<HttpResponse<ResponseBody>> sent = client.send(asked, call, limit);
    tries++;
    current = sent;
    if (result.isCancelled()) {
      sent.cancel(true);
    }
    // The HTTP client's own timeout distinguishes connect failures, but does not cover the body.
    sent.copy()
        .orTimeout(limit.toMillis() + GRACE_MS, TimeUnit.MILLISECONDS)
        .whenComplete((received, thrown) -> {
          if (sent.isDone()) {
            ended(asked, received, thrown, before);
          } else {
            sent.cancel(true);
            // Continue on another thread, to avoid blocking the timer thread that all timeouts
            // share.
            DedicatedThreads.executor().execute(() -> ended(asked, received, thrown, before));
          }
        });
  }

  private void ended(
      URI asked,
      @Nullable HttpResponse<ResponseBody> received,
      @Nullable Throwable thrown,
      long before) {
    client.turns().end();
    try {
      if (received != null) {
        responded(asked, received, before);
      } else if (thrown != null) {
        failed(asked, FailedAttempt.of(thrown));
      }
    } catch (RuntimeException e) {
      // The exception would otherwise be lost.
      result.completeExceptionally(e);
    }
  }

  /**
   * Returns the timeout of the next attempt. If the request can fail over to another node or to a
   * new connection, that is at most a third of its time limit, so that silence cannot use it all
   * up. With one URL, the retry gets the rest, because the node may only be slow.
   */
  private Duration attemptTimeout() {
    long left = Math.max(1, deadline - System.nanoTime());
    boolean canReconnect =
        !hasTimedOut && !call.isLongPoll() && client.retryLimits().retriesWithoutResponse();
    boolean canFailOver = call.isRepeatable() && (client.nodes().size() > 1 || canReconnect);
    return Duration.ofNanos(
        canFailOver
            ? Math.min(left, call.timeLimit().toNanos() / ATTEMPTS_PER_TIME_LIMIT + 1)
            : left);
  }

  private void responded(URI asked, HttpResponse<ResponseBody> response, long before) {
    client.index().received(call, response.headers(), before);
    int status = response.statusCode();
    HttpResult.Response received =
        new HttpResult.Response(asked, status, response.headers(), response.body(), mayHaveArrived);
    if (UNAVAILABLE.contains(status) || status == TOO_MANY) {
      failures.put(asked, RefusalText.of(status, received.body()));
      lastRefusal = received;
      if (status != TOO_MANY) {
        mayHaveArrived = true;
        client.onFailure(node);
      }
    } else if (call.isOpen().test(received)) {
      open = received;
    } else {
      if (!startsAtLeader) {
        client.prefer(node);
      }
      client.finder().onResponse(node, response.headers());
      result.complete(received);
      return;
    }
    long wanted = retryAfterMs(response);
    if (status == TOO_MANY && isProblem(response)) {
      // A quota applies on all nodes, so back off instead of trying the next node immediately.
      limit = received;
      retryAfterMs = wanted;
      next(backoffMs(tries));
      return;
    }
    // Keep the shortest Retry-After, so that the wait ends as soon as any node can be retried.
    retryAfterMs = retryAfterMs == 0 ? wanted : Math.min(retryAfterMs, wanted);
    next();
  }

  private static boolean isProblem(HttpResponse<?> response) {
    String type = response.headers().firstValue("Content-Type").orElse("");
    return type.startsWith("application/problem+json");
  }

  private static long retryAfterMs(HttpResponse<?> response) {
    String value = response.headers().firstValue("Retry-After").orElse("");
    return value.matches("\\d{1,6}") ? Long.parseLong(value) * 1000 : 0;
  }

  private void failed(URI asked, FailedAttempt failure) {
    if (!result.isCancelled()) {
      client.onFailure(node);
    }
    if (failure.isResponseTimeout()) {
      hasTimedOut = true;
      // An earlier error from this node is more informative than a timeout.
      failures.putIfAbsent(asked, failure.reason());
    } else {
      failures.put(asked, failure.reason());
    }
    mayHaveArrived |= failure.mayHaveArrived();
    if (failure.isPermanent()) {
      permanentlyFailed.add(asked);
    }
    cause = failure.cause();
    if (client.retryLimits().retriesWithoutResponse()) {
      next();
    } else {
      giveUp();
    }
  }

  private void next() {
    int nodes = client.nodes().size();
    next(tries % nodes == 0 ? backoffMs(tries / nodes) : 0);
  }

  private void next(long backoffMs) {
    int nodes = client.nodes().size();
    node = (node + 1) % nodes;
    boolean isSafe = call.isRepeatable() || !mayHaveArrived;
    boolean isAllowed = client.retryLimits().allowAnother(tries, backoffMs);
    if (!isSafe || !isAllowed || isLate(backoffMs) || permanentlyFailed.size() == nodes) {
      giveUp();
    } else if (backoffMs == 0) {
      ask();
    } else {
      CompletableFuture.delayedExecutor(
              backoffMs, TimeUnit.MILLISECONDS, DedicatedThreads.executor())
          .execute(this::ask);
    }
  }

  /**
   * Returns whether too little time would remain for another attempt after waiting {@code
   * backoffMs}. Starting an attempt that cannot finish would only make the result uncertain.
   */
  private boolean isLate(long backoffMs) {
    long leastNanos = call.timeLimit().toNanos() / 20;
    return System.nanoTime() + backoffMs * 1_000_000 + leastNanos - deadline >= 0;
  }

  private void giveUp() {
    List<HttpResult.Failure> all = new ArrayList<>();
    failures.forEach((each, reason) -> all.add(new HttpResult.Failure(each, reason)));
    HttpResult.Response last = open == null && !mayHaveArrived ? limit : open;
    result.complete(
        last == null
            ? new HttpResult.Silence(all, tries, mayHaveArrived, cause, lastRefusal)
            : last);
  }

  /**
   * Returns an exponential backoff with jitter, which is at least the nodes' {@code Retry-After}.
   */
  private long backoffMs(int round) {
    long longest = Math.min(LONGEST_PAUSE_MS, FIRST_PAUSE_MS << Math.min(round, 10));
    long pause = Math.max(retryAfterMs, longest / 2);
    retryAfterMs = 0;
    return pause + ThreadLocalRandom.current().nextLong(longest / 2 + 1);
  }
}
