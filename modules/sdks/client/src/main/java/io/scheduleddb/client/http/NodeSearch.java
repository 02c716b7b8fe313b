package io.scheduleddb.client.http;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds a connection whose node responds. While no probe has a response, further ones start on
 * other connections, at the URLs in turn. Any status counts, because a proxy may not pass health
 * checks on. All methods run in the executor.
 */
final class NodeSearch {
  /** If one of three nodes is silent, all of this many probes reach it once in 500,000 searches. */
  private static final int MAX_PROBES = 12;

  private static final long INTERVAL_MS = 150;

  private final NodeClient client;
  private final Connections connections;
  private final SerialExecutor executor;
  private final Listener listener;
  private final Set<Attempt> open = new HashSet<>();
  private int count;
  private boolean hasResponse;
  private boolean isOver;

  /** Gets one call, with the index of a URL, unless the search is cancelled. */
  interface Listener {
    void found(int node);

    void notFound(int node, FailedAttempt last);
  }

  NodeSearch(
      NodeClient client, Connections connections, SerialExecutor executor, Listener listener) {
    this.client = client;
    this.connections = connections;
    this.executor = executor;
    this.listener = listener;
  }

  void start(int node, Duration limit) {
    probe(node, limit, Math.min(INTERVAL_MS, limit.toMillis() / MAX_PROBES));
  }

  private void probe(int node, Duration limit, long intervalMs) {
    Attempt probe = client.probe(node, connections, limit);
    open.add(probe);
    int number = ++count;
    probe.onEnd(
        response -> executor.execute(() -> responded(probe, number)),
        failure -> executor.execute(() -> failed(probe, failure)));
    if (count < MAX_PROBES) {
      executor.executeAfter(
          intervalMs,
          () -> {
            if (!open.isEmpty() && !hasResponse) {
              probe(client.following(node), limit.minusMillis(intervalMs), intervalMs);
            }
          });
    }
  }

  private void responded(Attempt probe, int number) {
    if (!open.remove(probe)) {
      return;
    }
    if (number == count || open.isEmpty()) {
      found(probe);
      return;
    }
    // A later probe may have taken this connection from the pool, and cancelling it would close it.
    hasResponse = true;
    executor.executeAfter(TimeUnit.NANOSECONDS.toMillis(probe.elapsedNanos()), () -> found(probe));
  }

  private void found(Attempt probe) {
    if (!isOver) {
      cancel();
      listener.found(probe.node());
    }
  }

  private void failed(Attempt probe, FailedAttempt failure) {
    if (open.remove(probe) && open.isEmpty() && !hasResponse) {
      listener.notFound(probe.node(), failure);
    }
  }

  void cancel() {
    isOver = true;
    open.forEach(Attempt::cancel);
    open.clear();
  }
}
