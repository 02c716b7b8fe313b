package io.scheduleddb.client.http;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;

/**
 * Tracks which of a client's URLs reaches the leader, where a request needs no forwarding. Each
 * response states whether its node leads. While they come from followers, the other URLs are
 * probed, and no request waits for that. Thread-safe.
 */
final class LeaderFinder {
  private static final String HEADER = "Scheduled-Db-Leader";

  /** A client that sends fewer requests gains nothing from a search. */
  private static final int RESPONSES_PER_SEARCH = 10;

  private static final long SEARCH_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /**
   * How long a leader is ignored after it has failed a request, because it may still pass its
   * health check.
   */
  private static final long AVOIDANCE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final ConnectionPool http;
  private final List<URI> nodes;
  private final Map<String, String> headers;
  private final long[] avoidedUntil;
  private volatile OptionalInt leader = OptionalInt.empty();
  private long followerResponses;
  private long nextSearch = System.nanoTime();

  LeaderFinder(ConnectionPool http, List<URI> nodes, Map<String, String> headers) {
    this.http = http;
    this.nodes = List.copyOf(nodes);
    this.headers = Map.copyOf(headers);
    avoidedUntil = new long[nodes.size()];
    Arrays.fill(avoidedUntil, System.nanoTime());
  }

  /** Returns the index of the leader's URL, if it is known and there are others. */
  OptionalInt leader() {
    return leader;
  }

  /** Records that a node has served a request. */
  void onResponse(int node, HttpHeaders response) {
    if (nodes.size() == 1) {
      return;
    }
    String claim = claimOf(response);
    if (claim.equals("true")) {
      choose(node);
      return;
    }
    forget(node);
    if (claim.equals("false") && leader.isEmpty() && isSearchDue()) {
      DedicatedThreads.executor().execute(() -> search(node));
    }
  }

  /** Records that a node didn't respond, or was unavailable. */
  synchronized void onFailure(int node) {
    if (forget(node)) {
      avoidedUntil[node] = System.nanoTime() + AVOIDANCE_NANOS;
    }
  }

  private synchronized boolean isSearchDue() {
    long now = System.nanoTime();
    if (++followerResponses < RESPONSES_PER_SEARCH || now - nextSearch < 0) {
      return false;
    }
    followerResponses = 0;
    nextSearch = now + SEARCH_INTERVAL_NANOS;
    return true;
  }

  private void search(int follower) {
    for (int node = 0; node < nodes.size() && leader.isEmpty(); node++) {
      if (node != follower && !isAvoided(node) && leads(nodes.get(node))) {
        choose(node);
      }
    }
  }

  private boolean leads(URI node) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node + "/health/ready")).timeout(PROBE_TIMEOUT);
    headers.forEach(request::setHeader);
    try {
      Received response = http.shared().send(request.build(), /* isStreamed= */ false);
      return response.status() == 200 && claimOf(response.headers()).equals("true");
    } catch (IOException unreachable) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private synchronized void choose(int node) {
    if (!isAvoided(node)) {
      leader = OptionalInt.of(node);
    }
  }

  /** Returns whether the node was the leader. */
  private synchronized boolean forget(int node) {
    boolean wasLeader = leader.equals(OptionalInt.of(node));
    if (wasLeader) {
      leader = OptionalInt.empty();
    }
    return wasLeader;
  }

  private synchronized boolean isAvoided(int node) {
    return System.nanoTime() - avoidedUntil[node] < 0;
  }

  private static String claimOf(HttpHeaders response) {
    return response.firstValue(HEADER).orElse("");
  }
}
