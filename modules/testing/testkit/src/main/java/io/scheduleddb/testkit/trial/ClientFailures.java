package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Counts the errors that clients received, and tracks their longest wait. Not thread-safe.
public final class ClientFailures {
  private static final int MAX_CHARS = 160;

  private final Map<String, Integer> counts = new TreeMap<>();
  private int unserved;
  private Duration longest = Duration.ZERO;

  ClientFailures() {}

  /// Records a response's latency, and counts the response if it is an error.
  void note(Reached reached, String job) {
    waited(reached.took());
    Response response = reached.response();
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

  private void waited(Duration took) {
    longest = took.compareTo(longest) > 0 ? took : longest;
  }

  void add(ClientFailures other) {
    waited(other.longest);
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
