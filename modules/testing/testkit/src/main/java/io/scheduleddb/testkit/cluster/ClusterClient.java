package io.scheduleddb.testkit.cluster;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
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
  /// The status that is reported for a request that certainly didn't reach the node.
  static final int UNSENT = 0;

  /// The status that is reported for a request that got no response but may have reached the node.
  static final int UNKNOWN = 599;

  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(100);

  private final Options options;
  private final List<Target> targets = new CopyOnWriteArrayList<>();
  private final Map<Target, Instant> avoidedUntil = new ConcurrentHashMap<>();

  /// The client's configuration.
  ///
  /// @param retries whether to retry a failed request on another node
  /// @param avoid how long to avoid a node after it failed; zero disables this
  /// @param timeout the request timeout
  /// @param reconnect how long each attempt keeps connecting to a target that refuses connections;
  ///   zero disables this
  public record Options(boolean retries, Duration avoid, Duration timeout, Duration reconnect) {
    public Options(boolean retries, Duration avoid, Duration timeout) {
      this(retries, avoid, timeout, Duration.ZERO);
    }
  }

  private record Target(String node, ApiClient api) {}

  /// The final response to a request.
  ///
  /// @param certain whether it is certain that no earlier attempt took effect
  /// @param took the total time of all attempts
  public record Reached(String node, Response response, boolean certain, Duration took) {}

  public ClusterClient(Options options) {
    this.options = options;
  }

  /// Adds a node to the targets.
  public void open(ServerProcess node) {
    open(node.node(), new ApiClient(node.url(), options.timeout()));
  }

  /// Adds a target, such as a load balancer. Closing this client closes `api`.
  public void open(String name, ApiClient api) {
    targets.add(new Target(name, api));
  }

  /// Removes a node from the targets.
  public void shut(ServerProcess node) {
    targets.removeIf(target -> target.node().equals(node.node()));
  }

  /// Sends a request to a node that `random` selects.
  public Reached send(String method, String path, String body, Random random)
      throws InterruptedException {
    List<Target> order = order(random);
    Instant start = Instant.now();
    Response first = tryOne(order.getFirst(), method, path, body);
    if (hasResponse(first) || !options.retries() || order.size() == 1) {
      return new Reached(order.getFirst().node(), first, true, since(start));
    }
    Response second = tryOne(order.get(1), method, path, body);
    return new Reached(order.get(1).node(), second, first.status() == UNSENT, since(start));
  }

  private static Duration since(Instant start) {
    return Duration.between(start, Instant.now());
  }

  private List<Target> order(Random random) {
    List<Target> order = new ArrayList<>(targets);
    Collections.shuffle(order, random);
    Instant now = Instant.now();
    order.sort((a, b) -> Boolean.compare(isAvoided(a, now), isAvoided(b, now)));
    return order;
  }

  private boolean isAvoided(Target target, Instant now) {
    return avoidedUntil.getOrDefault(target, Instant.MIN).isAfter(now);
  }

  private Response tryOne(Target target, String method, String path, String body)
      throws InterruptedException {
    Instant deadline = Instant.now().plus(options.reconnect());
    Response response = ask(target, method, path, body);
    while (response.status() == UNSENT && Instant.now().isBefore(deadline)) {
      Await.pause(RECONNECT_PAUSE);
      response = ask(target, method, path, body);
    }
    if (!hasResponse(response)) {
      avoidedUntil.put(target, Instant.now().plus(options.avoid()));
    }
    return response;
  }

  private static Response ask(Target target, String method, String path, String body)
      throws InterruptedException {
    try {
      return target.api().send(method, path, body, Map.of());
    } catch (ConnectException e) {
      return failed(UNSENT, target, e);
    } catch (IOException e) {
      return failed(UNKNOWN, target, e);
    }
  }

  private static Response failed(int status, Target target, IOException e) {
    return new Response(status, target.node() + ": " + e.getClass().getSimpleName(), null, -1);
  }

  private static boolean hasResponse(Response response) {
    return response.status() != UNSENT && response.status() < 500;
  }

  @Override
  public void close() {
    targets.forEach(target -> target.api().close());
  }
}
