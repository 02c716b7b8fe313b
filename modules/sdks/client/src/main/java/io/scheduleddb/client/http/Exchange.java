package io.scheduleddb.client.http;

import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One request and all its attempts. A request that is not safe to repeat is retried only if it
 * certainly did not reach the previous node.
 *
 * <p>An attempt without a response may have reached a frozen node or a slow one, and any URL may
 * lead to several nodes. So a silent attempt stays open, the request is also sent on a connection
 * whose node has just responded, and the first response wins. A poll is closed before it is
 * repeated instead, because the response that loses could contain leases.
 *
 * <p>All steps run in a serial executor, so the fields need no lock. The open attempts share one of
 * the client's permits, because silent attempts could otherwise hold all of them.
 */
final class Exchange implements NodeSearch.Listener {
  /** How long after the end of its wait a long poll counts as silent. */
  private static final long POLL_MARGIN_NANOS = 1_500_000_000;

  private final NodeClient client;
  private final HttpCall call;
  private final boolean startsAtLeader;
  private final Backoff backoff;
  private final AttemptHistory history = new AttemptHistory();
  private final CompletableFuture<HttpResult> result = new CompletableFuture<>();
  private final SerialExecutor steps = new SerialExecutor(this::failWith);
  private final Set<Attempt> open = new HashSet<>();
  private long deadline;
  private int node;
  private boolean hasPermit;
  private boolean hasBeenSilent;

  /** Whether a pause, the wait for a permit or a search precedes another attempt. */
  private boolean isRetrying;

  /** The attempt whose failure or silence starts the next one. */
  private @Nullable Attempt latest;

  private @Nullable NodeSearch search;
  private @Nullable Connections borrowed;

  /** A conflict that is held back while another attempt can still report its success. */
  private @Nullable Served conflict;

  private record Served(Attempt attempt, Received response) {}

  Exchange(NodeClient client, HttpCall call) {
    this.client = client;
    this.call = call;
    OptionalInt leader = call.prefersLeader() ? client.finder().leader() : OptionalInt.empty();
    startsAtLeader = leader.isPresent();
    node = leader.orElse(client.preferred());
    deadline = System.nanoTime() + call.timeLimit().toNanos();
    backoff = new Backoff(client.nodes().size(), client.retryLimits());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback cannot fail.
  CompletableFuture<HttpResult> start() {
    result.whenComplete((done, thrown) -> {
      if (result.isCancelled()) {
        steps.execute(() -> close(false));
      }
    });
    steps.execute(this::ask);
    return result;
  }

  private void ask() {
    if (hasPermit) {
      proceed();
    } else if (!result.isDone()) {
      client.turns().start(this::acceptPermit);
    }
  }

  /** Runs outside the executor, but while nothing else is under way. */
  private boolean acceptPermit() {
    if (result.isDone() || isLate(0)) {
      steps.execute(this::giveUp);
      return false;
    }
    steps.execute(() -> {
      hasPermit = true;
      proceed();
    });
    return true;
  }

  private void proceed() {
    if (result.isDone()) {
      close(false);
    } else if (conflict != null) {
      isRetrying = false;
    } else if (history.tries() == 0) {
      send(client.pool().shared());
    } else if (hasBeenSilent || !call.heldFor().isZero()) {
      // A silent node would hold a poll for its whole wait.
      long limitNanos = Math.min(leftNanos(), call.timeLimit().toNanos() / 3 + 1);
      search = new NodeSearch(client, retryConnections(), steps, this);
      search.start(node, Duration.ofNanos(limitNanos));
    } else {
      send(retryConnections());
    }
  }

  private Connections retryConnections() {
    if (borrowed == null) {
      borrowed = client.pool().borrow();
    }
    return Objects.requireNonNullElse(borrowed, client.pool().shared());
  }

  @Override
  public void found(int responsive) {
    if (call.maxWait() != null) {
      cancelAttempts();
    }
    node = responsive;
    send(retryConnections());
  }

  @Override
  public void notFound(int last, FailedAttempt failure) {
    client.onFailure(last);
    history.failed(client.nodes().get(last), failure, /* wasProbe= */ true);
    retryAfter(backoff.pauseMs(null));
  }

  private void send(Connections connections) {
    long leftNanos = leftNanos();
    long seen = client.index().seen();
    Attempt attempt = client.send(node, connections, call, call.heldFor().plusNanos(leftNanos));
    history.started();
    isRetrying = false;
    latest = attempt;
    open.add(attempt);
    attempt.onEnd(
        response -> steps.execute(() -> responded(attempt, response, seen)),
        failure -> steps.execute(() -> failed(attempt, failure)));
    if (patienceNanos() < leftNanos) {
      attempt.ifOpenAfter(
          call.heldFor().plusNanos(patienceNanos()), () -> steps.execute(() -> silent(attempt)));
    }
  }

  /** Returns after how long, in addition to a poll's wait, the next attempt counts as silent. */
  private long patienceNanos() {
    long limit = call.timeLimit().toNanos();
    if (!call.detectsSilence()) {
      return Long.MAX_VALUE;
    }
    if (call.maxWait() != null) {
      // No earlier attempt is open, so the repeat gets the time that a slow node needs.
      return hasBeenSilent ? Long.MAX_VALUE : Math.min(POLL_MARGIN_NANOS, limit / 3);
    }
    return hasBeenSilent ? limit / 2 : limit / 3;
  }

  /** Returns whether the next step follows from this attempt, which is true at most once. */
  private boolean retire(Attempt attempt) {
    if (!attempt.equals(latest)) {
      return false;
    }
    latest = null;
    deadline += Math.min(call.heldFor().toNanos(), attempt.elapsedNanos());
    return true;
  }

  private void silent(Attempt attempt) {
    if (retire(attempt)) {
      hasBeenSilent = true;
      client.onFailure(attempt.node());
      client.pool().onSilence(attempt.connections());
      retryAfter(0);
    }
  }

  private void failed(Attempt attempt, FailedAttempt failure) {
    if (!open.remove(attempt)) {
      return;
    }
    client.onFailure(attempt.node());
    history.failed(client.nodes().get(attempt.node()), failure, /* wasProbe= */ false);
    hasBeenSilent |= failure.isTimeout();
    if (failure.isResponseTimeout()) {
      client.pool().onSilence(attempt.connections());
    }
    if (retire(attempt) && client.retryLimits().retriesWithoutResponse()) {
      retryAfter(backoff.pauseMs(null));
    } else {
      endIfIdle();
    }
  }

  private void responded(Attempt attempt, Received received, long seenIndex) {
    if (!open.remove(attempt)) {
      return;
    }
    client.index().received(call, received.headers(), seenIndex);
    Served served = new Served(attempt, received);
    HttpResult.Response response = responseOf(served);
    if (received.isUnavailable()) {
      client.onFailure(attempt.node());
    }
    if (received.isUnavailable() || received.isTooMany()) {
      history.refused(received, response);
    } else if (call.isOpen().test(response)) {
      history.wasIncomplete(response);
    } else {
      acceptOrHold(served);
      return;
    }
    if (retire(attempt)) {
      retryAfter(backoff.pauseMs(received));
    } else {
      endIfIdle();
    }
  }

  private void acceptOrHold(Served served) {
    if (open.isEmpty() || !served.response.isConflict() || call.method().equals("GET")) {
      accept(served);
      return;
    }
    conflict = served;
    latest = null;
    cancelSearch();
    steps.executeAfter(call.timeLimit().toMillis() / 10, () -> accept(served));
  }

  private void accept(Served served) {
    if (result.isDone()) {
      return;
    }
    HttpResult.Response response = responseOf(served);
    if (!startsAtLeader) {
      client.prefer(served.attempt.node());
    }
    client.finder().onResponse(served.attempt.node(), response.headers());
    close(served.attempt.connections().equals(borrowed));
    result.complete(response);
  }

  private HttpResult.Response responseOf(Served served) {
    return new HttpResult.Response(
        client.nodes().get(served.attempt.node()),
        served.response.status(),
        served.response.headers(),
        served.response.body(),
        history.mayHaveArrived() || !open.isEmpty());
  }

  private void retryAfter(long pauseMs) {
    isRetrying =
        (call.isRepeatable() || !history.mayHaveArrived())
            && client.retryLimits().allowAnother(history.tries(), pauseMs)
            && history.permanentFailures() < client.nodes().size()
            && !isLate(pauseMs);
    if (!isRetrying) {
      endIfIdle();
      return;
    }
    node = client.following(node);
    if (open.isEmpty()) {
      release(false);
    }
    if (pauseMs == 0) {
      ask();
    } else {
      steps.executeAfter(pauseMs, this::ask);
    }
  }

  private long leftNanos() {
    return Math.max(1, deadline - System.nanoTime());
  }

  /** Returns whether an attempt after this pause could only make the result uncertain. */
  private boolean isLate(long pauseMs) {
    return pauseMs * 1_000_000 + call.timeLimit().toNanos() / 20 >= deadline - System.nanoTime();
  }

  private void endIfIdle() {
    if (open.isEmpty() && conflict != null) {
      accept(conflict);
    } else if (open.isEmpty() && !isRetrying) {
      giveUp();
    }
  }

  private void giveUp() {
    close(false);
    result.complete(history.result());
  }

  private void failWith(RuntimeException thrown) {
    if (hasPermit) {
      // The next request may fail in the same way, and a long queue would overflow the stack.
      hasPermit = false;
      DedicatedThreads.executor().execute(client.turns()::end);
    }
    close(false);
    result.completeExceptionally(thrown);
  }

  private void close(boolean hasBorrowedServed) {
    cancelSearch();
    cancelAttempts();
    release(hasBorrowedServed);
  }

  private void cancelSearch() {
    if (search != null) {
      search.cancel();
    }
  }

  private void cancelAttempts() {
    open.forEach(Attempt::cancel);
    open.clear();
    latest = null;
  }

  private void release(boolean hasBorrowedServed) {
    if (borrowed != null) {
      client.pool().giveBack(borrowed, hasBorrowedServed);
      borrowed = null;
    }
    if (hasPermit) {
      hasPermit = false;
      client.turns().end();
    }
  }
}
