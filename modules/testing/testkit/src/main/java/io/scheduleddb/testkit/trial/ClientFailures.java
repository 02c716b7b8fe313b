package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the errors that clients received, and tracks their longest wait. Not thread-safe.
public final class ClientFailures {
  private static final int MAX_CHARS = 160;

  private final Map<String, Integer> counts = new TreeMap<>();
  private int unserved;
  private Duration longest = Duration.ZERO;
  private String slowest = "none";

  ClientFailures() {}

  /// Records a response's latency, and counts the response if it is an error.
  void note(Reached reached, String job) {
    Response response = reached.response();
    if (reached.took().compareTo(longest) > 0) {
      longest = reached.took();
      slowest =
          "%d from %s for %s at %s"
              .formatted(response.status(), reached.node(), job, Instant.now());
    }
    if (response.isOk()) {
      return;
    }
    if (response.status() < 400 || response.status() >= 500) {
      unserved++;
    }
    String message = response.body().replace(job, "...");
    String start = message.substring(0, Math.min(MAX_CHARS, message.length()));
    counts.merge(response.status() + " " + start, 1, Integer::sum);
  }

  void add(ClientFailures other) {
    if (other.longest.compareTo(longest) > 0) {
      longest = other.longest;
      slowest = other.slowest;
    }
    other.counts.forEach((message, count) -> counts.merge(message, count, Integer::sum));
    unserved += other.unserved;
  }

  /// Returns how many requests got no response or a server error.
  public int unserved() {
    return unserved;
  }

  /// Returns the longest time that a client waited for a response, including its retry.
  public Duration longest() {
    return longest;
  }

  /// Describes the response that took [#longest], so that it can be matched to a fault.
  String slowest() {
    return slowest;
  }

  /// Returns one line per distinct error, with its count.
  public List<String> lines() {
    return counts.entrySet().stream()
        .map(message -> message.getValue() + " x " + message.getKey())
        .toList();
  }

  @Override
  public String toString() {
    return lines().toString();
  }
}
