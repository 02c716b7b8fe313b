package io.scheduleddb.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.testkit.cluster.Await;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("extended")
class GossipDiscoveryTest {
  private static final Duration SECONDS = Duration.ofSeconds(5);
  private static final String A = "127.0.0.1:18080";
  private static final String B = "127.0.0.1:18081";

  private static Discovery open(String http, int port, @Nullable String token, String... peers) {
    return new GossipDiscovery()
        .open(
            new Discovery.Setup("n", http, List.of(peers), null, null, null, port, "test", token));
  }

  @Test
  void findsMembersAndDropsThoseThatLeave() throws Exception {
    int[] ports = GossipGroupTest.freePorts(2);
    String seed = "localhost:" + ports[0];
    try (Discovery a = open(A, ports[0], "secret", seed)) {
      try (Discovery b = open(B, ports[1], "secret", seed)) {
        Await.SHORT.untilEquals("the peer set", Set.of(A, B), a::peers);
        Await.SHORT.untilEquals("the peer set", Set.of(A, B), b::peers);
        assertNull(a.lastError());
        assertNull(b.lastError());
      }
      Await.SHORT.untilEquals("the peer set", Set.of(A), a::peers);
    }
  }

  @Test
  void reportsSeedsThatCannotBeResolved() throws Exception {
    int port = GossipGroupTest.freePorts(1)[0];
    try (Discovery a = open(A, port, null, "n1.invalid", "n2.invalid:7000")) {
      assertTimeout(SECONDS, a::peers);
      Await.SHORT.untilEquals("the peer set", Set.of(A), a::peers);
      assertTrue(String.valueOf(a.lastError()).contains("n2.invalid:7000"), a.lastError());
    }
  }

  @Test
  void reportsMessagesWithADifferentToken() throws Exception {
    int[] ports = GossipGroupTest.freePorts(2);
    String[] seeds = {"localhost:" + ports[0], "localhost:" + ports[1]};
    try (Discovery a = open(A, ports[0], "secret", seeds);
        Discovery b = open(B, ports[1], "another", seeds)) {
      Await.SHORT.untilValue(
          "the error mentions CLUSTER_TOKEN",
          () -> String.valueOf(a.lastError()),
          it -> it.contains("CLUSTER_TOKEN"));
      assertEquals(Set.of(A), a.peers());
      Await.SHORT.untilEquals("the peer set", Set.of(B), b::peers);
    }
  }

  @Test
  void waitsForItsPortToBeFree() throws Exception {
    ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    int port = taken.getLocalPort();
    try (Discovery a = open(A, port, null, "localhost:" + port)) {
      assertEquals(Set.of(), assertTimeout(SECONDS, a::peers));
      Await.SHORT.untilValue(
          "the error mentions GOSSIP_PORT",
          () -> String.valueOf(a.lastError()),
          it -> it.startsWith("GOSSIP_PORT " + port + " can't"));
      taken.close();
      Await.SHORT.untilEquals("the peer set", Set.of(A), a::peers);
      assertNull(a.lastError());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "n1:", "n1:0", "http://n1", "a b", "[n1]:1"})
  void rejectsAnInvalidSeedAndQuotesIt(String entry) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> open(A, 7946, null, "n1", entry))
            .getMessage();
    assertEquals(
        "PEERS: \"" + entry + "\" must be host or host:gossip_port in each entry", message);
  }

  @Test
  void refusesToStartWithoutSeedsOrPort() {
    assertThrows(IllegalArgumentException.class, () -> open(A, 7946, null));
    assertThrows(IllegalArgumentException.class, () -> open(A, 0, null, "n1"));
    assertThrows(IllegalArgumentException.class, () -> open(A, 65_536, null, "n1"));
  }
}
