package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static io.scheduleddb.system.Clusters.soak;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Empty nodes form one cluster automatically and admit only matching nodes.
@Timeout(3600)
class FormationIT {
  private static final Duration FORMED = Duration.ofSeconds(10);

  @TempDir private Path folder;

  @Test
  void formsOneClusterWhateverTheOrderOfStarts() throws Exception {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    for (int round = 0; round < soak("formations", 1); round++) {
      try (ServerCluster cluster = Clusters.loopback(folder.resolve("round" + round), 3)) {
        Duration took = formInSomeOrder(cluster, random);
        System.out.println("formed after " + took);
        if (Clusters.isStrict()) {
          assertTrue(took.compareTo(FORMED) <= 0, "took " + took + ", seed " + seed);
        }
      }
    }
  }

  /// Returns the time from the last node's start until the cluster had formed.
  private static Duration formInSomeOrder(ServerCluster cluster, Random random) throws Exception {
    List<ServerProcess> order = new ArrayList<>(cluster.nodes());
    Collections.shuffle(order, random);
    for (ServerProcess node : order) {
      boolean last = node == order.getLast();
      node.start();
      if (!last) {
        Await.pause(Duration.ofMillis(random.nextInt(4_000)));
      }
    }
    Instant started = Instant.now();
    cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
    return Duration.between(started, Instant.now());
  }

  @Test
  void reportsWhatItIsWaitingForDuringStartup() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 3)) {
      ServerProcess first = cluster.node(1).start();
      Duration live = Clusters.isStrict() ? Duration.ofSeconds(10) : WAIT_TIMEOUT;
      Duration started = Clusters.isStrict() ? Duration.ofSeconds(2) : WAIT_TIMEOUT;
      Await.within(live)
          .until(
              "the first node is live", () -> first.responses("/health/live"), first::lastOutput);
      Await.within(started)
          .until(
              "the first node has started",
              () -> first.responses("/health/started"),
              first::lastOutput);
      assertTrue(first.isUnready(), first::lastOutput);
      String health = first.api().get("/health").body();
      assertTrue(health.contains("wait"), health);
      cluster.node(2).start();
      cluster.node(3).start();
      cluster.awaitMembers(WAIT_TIMEOUT, cluster.nodes());
    }
  }

  /// A node with another token or cluster name can't see the cluster, and keeps waiting. A
  /// different slot gap is always an error.
  @Test
  void admitsNoNodeWithAnotherTokenClusterNameOrSlotGap() throws Exception {
    try (ServerCluster cluster = Clusters.loopback(folder, 1)) {
      ServerProcess member = cluster.form(WAIT_TIMEOUT);
      List<ServerProcess> strangers =
          List.of(
              cluster.add(Map.of("CLUSTER_TOKEN", "guessed-wrong")),
              cluster.add(Map.of("CLUSTER_NAME", "another")));
      ServerProcess mistaken = cluster.add(Map.of("SLOT_GAP", "7s"));
      for (ServerProcess node : cluster.others(member)) {
        node.set("PEERS", member.place().httpAddress() + "," + node.place().httpAddress());
        node.start();
      }
      assertEquals(64, mistaken.awaitEnd(WAIT_TIMEOUT), mistaken::lastOutput);
      assertTrue(mistaken.lastOutput().contains("SLOT_GAP"), mistaken::lastOutput);
      for (ServerProcess stranger : strangers) {
        Await.within(WAIT_TIMEOUT)
            .until(
                stranger.node() + " has started",
                () -> stranger.responses("/health/started"),
                stranger::lastOutput);
      }
      Await.pause(Duration.ofSeconds(5));
      for (ServerProcess stranger : strangers) {
        assertTrue(stranger.isUnready(), cluster::describe);
      }
      NodeStatus status = Objects.requireNonNull(NodeStatus.of(member.api()));
      assertEquals(Set.of("n1"), status.memberNodes());
      assertTrue(member.responses("/health/ready"));
    }
  }
}
