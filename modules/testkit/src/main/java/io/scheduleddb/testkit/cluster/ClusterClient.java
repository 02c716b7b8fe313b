package io.scheduleddb.testkit.cluster;

import io.scheduleddb.testkit.cluster.ApiClient.Answer;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A client that sends each request to a random node, and can retry it once on another.
/// Thread-safe.
public final class ClusterClient implements AutoCloseable {
  /// The status of a request that certainly wasn't received.
  static final int UNSENT = 0;

  /// The status of a request that may have been received.
  static final int UNKNOWN = 599;

  private final Options options;
  private final List<Door> doors = new CopyOnWriteArrayList<>();
  private final Map<Door, Instant> avoidedUntil = new ConcurrentHashMap<>();

  /// The client's configuration.
  ///
  /// @param retries whether to retry a failed request on another node
  /// @param avoid how long to avoid a node after it failed; zero disables this
  /// @param patience the request timeout
  public record Options(boolean retries, Duration avoid, Duration patience) {}

  private record Door(String node, ApiClient api) {}

  /// The final response to a request.
  ///
  /// @param certain whether it is certain that no earlier attempt took effect
  /// @param took the total time of all attempts
  public record Reached(String node, Answer answer, boolean certain, Duration took) {}

  public ClusterClient(Options options) {
    this.options = options;
  }

  /// Adds a node to the targets.
  public void open(ServerProcess node) {
    doors.add(new Door(node.node(), new ApiClient(node.url(), options.patience())));
  }

  /// Removes a node from the targets.
  public void shut(ServerProcess node) {
    doors.removeIf(door -> door.node().equals(node.node()));
  }

  /// Sends a request to a node that `random` selects.
  public Reached send(String method, String path, String body, Random random)
      throws InterruptedException {
    List<Door> order = order(random);
    Instant start = Instant.now();
    Answer first = tryOne(order.getFirst(), method, path, body);
    if (isAnswered(first) || !options.retries() || order.size() == 1) {
      return new Reached(order.getFirst().node(), first, true, since(start));
    }
    Answer second = tryOne(order.get(1), method, path, body);
    return new Reached(order.get(1).node(), second, first.status() == UNSENT, since(start));
  }

  private static Duration since(Instant start) {
    return Duration.between(start, Instant.now());
  }

  private List<Door> order(Random random) {
    List<Door> order = new ArrayList<>(doors);
    Collections.shuffle(order, random);
    Instant now = Instant.now();
    order.sort((a, b) -> Boolean.compare(isAvoided(a, now), isAvoided(b, now)));
    return order;
  }

  private boolean isAvoided(Door door, Instant now) {
    return avoidedUntil.getOrDefault(door, Instant.MIN).isAfter(now);
  }

  private Answer tryOne(Door door, String method, String path, String body)
      throws InterruptedException {
    Answer answer = ask(door, method, path, body);
    if (!isAnswered(answer)) {
      avoidedUntil.put(door, Instant.now().plus(options.avoid()));
    }
    return answer;
  }

  private static Answer ask(Door door, String method, String path, String body)
      throws InterruptedException {
    try {
      return door.api().send(method, path, body, Map.of());
    } catch (ConnectException e) {
      return failed(UNSENT, door, e);
    } catch (IOException e) {
      return failed(UNKNOWN, door, e);
    }
  }

  private static Answer failed(int status, Door door, IOException e) {
    return new Answer(status, door.node() + ": " + e.getClass().getSimpleName(), null, -1);
  }

  private static boolean isAnswered(Answer answer) {
    return answer.status() != UNSENT && answer.status() < 500;
  }

  @Override
  public void close() {
    doors.forEach(door -> door.api().close());
  }
}
