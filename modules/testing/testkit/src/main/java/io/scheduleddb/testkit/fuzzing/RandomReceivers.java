package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.promises.EventRecorder;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/// Simulates receivers that fail, respond slowly, send `Retry-After`, respond with 410, or hang. A
/// receiver can hang for a single call or for a period of time.
final class RandomReceivers {
  private final SimulatedCluster cluster;
  private final EventRecorder recorder;

  /// The time until which each receiver hangs, by URL.
  private final Map<String, Instant> hangsUntil = new HashMap<>();

  RandomReceivers(SimulatedCluster cluster, EventRecorder recorder) {
    this.cluster = cluster;
    this.recorder = recorder;
  }

  Response receive(SimulatedNode node, Delivery delivery) {
    Response response =
        cluster.randomFaults().isOn()
            ? draw(delivery.target().url(), delivery.target().proof().oauth() != null)
            : new Response(200, millis(3));
    Duration timeout = delivery.target().timeout();
    if (response.after().compareTo(timeout) > 0) {
      response = new Response(0, timeout);
    }
    if (SeenNotification.isNotification(delivery)) {
      recorder.notified(delivery, response.status());
      return response;
    }
    recorder.arrived(node, delivery, response.status(), response.after());
    return response;
  }

  private Response draw(String url, boolean hasToken) {
    Random random = cluster.random();
    if (random.nextInt(60) == 0) {
      hangsUntil.put(url, cluster.now().plusMillis(random.nextInt(30_000)));
    }
    Instant recovery = hangsUntil.getOrDefault(url, Instant.MIN);
    if (recovery.isAfter(cluster.now())) {
      return new Response(200, Duration.between(cluster.now(), recovery));
    }
    return switch (random.nextInt(14)) {
      case 0 -> new Response(hasToken ? 401 : url.hashCode() % 2 == 0 ? 400 : 404, millis(3));
      case 1 -> new Response(503, millis(random.nextInt(1_000)));
      case 2 -> new Response(429, millis(5), millis(random.nextInt(8_000)));
      case 3 -> new Response(0, Duration.ofDays(1));
      case 4 -> new Response(200, millis(random.nextInt(14_000)));
      case 5 ->
          random.nextInt(4) == 0
              ? new Response(410, millis(1 + random.nextInt(3_000)))
              : new Response(200, millis(1));
      default -> new Response(200, millis(1 + random.nextInt(50)));
    };
  }

  private static Duration millis(int count) {
    return Duration.ofMillis(count);
  }
}
