package io.scheduleddb.testkit.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ClusterClient.Reached;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// A failed request is retried once on another node, and reports whether it may have taken effect.
class ClusterClientTest {
  private static final Duration LONG = Duration.ofMinutes(1);

  private static ClusterClient gateway(boolean retries, Duration avoid) {
    return new ClusterClient(new ClusterClient.Options(retries, avoid, Duration.ofSeconds(5)));
  }

  /// Returns a stub node whose requests go to the receiver.
  private static ServerProcess node(Receiver receiver, String name) {
    String[] url = receiver.url("").split(":");
    NodePlace place = new NodePlace(name, "127.0.0.1", Integer.parseInt(url[2]), 0, List.of());
    return new ServerProcess(Path.of("none"), Path.of("none"), place, Map.of());
  }

  private static ServerProcess nobody(String name) {
    return new ServerProcess(
        Path.of("none"), Path.of("none"), NodePlace.onLoopback(name), Map.of());
  }

  private static Reached send(ClusterClient gateway, int seed) throws InterruptedException {
    return gateway.send("POST", "/", "{}", new Random(seed));
  }

  @Test
  void retriesOnAnotherNodeIfOneIsDown() throws Exception {
    try (Receiver receiver = new Receiver();
        ServerProcess up = node(receiver, "up");
        ServerProcess gone = nobody("gone");
        ClusterClient gateway = gateway(true, Duration.ZERO)) {
      gateway.open(up);
      gateway.open(gone);
      for (int seed = 0; seed < 20; seed++) {
        Reached reached = send(gateway, seed);
        assertEquals("up", reached.node());
        assertTrue(reached.certain(), "what wasn't received had no effect");
      }
    }
  }

  @Test
  void reportsWhetherAFailedRequestMayHaveTakenEffect() throws Exception {
    try (Receiver bad = new Receiver().on("/", Behavior.status(503));
        Receiver refuses = new Receiver().on("/", Behavior.status(409));
        ServerProcess first = node(bad, "bad");
        ServerProcess second = node(refuses, "refuses");
        ClusterClient gateway = gateway(true, Duration.ZERO)) {
      gateway.open(first);
      gateway.open(second);
      for (int seed = 0; seed < 20; seed++) {
        int before = bad.received().size();
        Reached reached = send(gateway, seed);
        assertEquals(409, reached.response().status());
        assertEquals(bad.received().size() == before, reached.certain());
      }
    }
  }

  @Test
  void reconnectsOnlyUntilItsLimitAndOnlyIfTheRequestWasNotSent() throws Exception {
    Duration limit = Duration.ofMillis(300);
    var options = new ClusterClient.Options(false, Duration.ZERO, LONG, limit);
    try (Receiver bad = new Receiver().on("/", Behavior.status(503));
        ServerProcess failing = node(bad, "bad");
        ServerProcess gone = nobody("gone");
        ClusterClient gateway = new ClusterClient(options)) {
      gateway.open(gone);
      Reached refused = send(gateway, 0);
      assertEquals(ClusterClient.UNSENT, refused.response().status());
      assertTrue(refused.took().compareTo(limit) >= 0, refused::toString);

      gateway.shut(gone);
      gateway.open(failing);
      assertEquals(503, send(gateway, 0).response().status());
      assertEquals(1, bad.received().size());
    }
  }

  @Test
  void avoidsANodeThatFailed() throws Exception {
    try (Receiver good = new Receiver();
        Receiver bad = new Receiver().on("/", Behavior.status(503));
        ServerProcess first = node(good, "good");
        ServerProcess second = node(bad, "bad");
        ClusterClient gateway = gateway(true, LONG)) {
      gateway.open(first);
      gateway.open(second);
      for (int seed = 0; seed < 20; seed++) {
        assertEquals(200, send(gateway, seed).response().status());
      }
      assertTrue(bad.received().size() <= 1);
    }
  }

  @Test
  void doesNotRetryIfRetriesAreDisabled() throws Exception {
    try (Receiver bad = new Receiver().on("/", Behavior.status(503));
        Receiver worse = new Receiver().on("/", Behavior.status(503));
        ServerProcess first = node(bad, "bad");
        ServerProcess second = node(worse, "worse");
        ClusterClient once = gateway(false, Duration.ZERO)) {
      once.open(first);
      once.open(second);
      for (int sent = 1; sent <= 20; sent++) {
        assertEquals(503, send(once, sent).response().status());
        assertEquals(sent, bad.received().size() + worse.received().size());
      }
    }
  }
}
