package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.checker.AvailabilityGaps;
import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Repeatedly kills the leader under load, while an archiver follows the log.
@Timeout(7200)
class LeaderLossIT {
  private static final Duration BETWEEN = Duration.ofSeconds(4);

  @TempDir private Path folder;

  @Test
  void keepsItsGuaranteesWhenTheLeaderIsKilled() throws Exception {
    int kills = Clusters.soak("kills", 1);
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      cluster.nodes().forEach(node -> node.set("LOG_FORMAT", "json"));
      try (RunningArchiver archiver = new RunningArchiver(folder, cluster.form(WAIT_TIMEOUT));
          Trial trial = Clusters.trial(cluster)) {
        archiver.awaitBase();
        for (int round = 0; round < kills; round++) {
          cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
          Await.pause(BETWEEN);
          ServerProcess leader = trial.harmLeader(Fault.Kind.KILL, node -> node::kill);
          cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader));
          Await.pause(BETWEEN);
          RunningArchiver.awaitServedBy(cluster.others(leader));
          leader.start();
        }
        cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
        assertShort(Clusters.assertGuaranteesHeld(trial).gaps(), kills);
        archiver.assertReplaysToTheLiveDigest();
      }
      assertLeaderChangesAreLogged(cluster, kills);
    }
  }

  private static void assertShort(AvailabilityGaps gaps, int kills) {
    Duration median = Duration.ofSeconds(Clusters.isStrict() ? 2 : 8);
    Duration max = Duration.ofSeconds(Clusters.isStrict() ? 5 : 20);
    assertEquals(kills, gaps.gaps().size());
    assertTrue(gaps.median().compareTo(median) <= 0, gaps.toString());
    assertTrue(gaps.max().compareTo(max) <= 0, gaps.toString());
  }

  /// The leader and its followers each log one line per term.
  private static void assertLeaderChangesAreLogged(ServerCluster cluster, int kills) {
    Map<Object, String> leaders = new HashMap<>();
    for (ServerProcess node : cluster.nodes()) {
      for (Map<String, @Nullable Object> line : lines(node, "leads")) {
        assertNull(leaders.put(line.get("term"), node.node()), () -> "logged twice: " + line);
      }
    }
    assertTrue(leaders.size() > kills, leaders::toString);
    Set<Object> followed = new HashSet<>();
    for (ServerProcess node : cluster.nodes()) {
      Set<Object> once = new HashSet<>();
      for (Map<String, @Nullable Object> line : lines(node, "follows")) {
        assertEquals("follower", line.get("role"));
        String leader = leaders.get(line.get("term"));
        assertTrue(leader == null || leader.equals(line.get("leader")), line::toString);
        followed.add(line.get("term"));
        once.add(line);
      }
      assertEquals(once.size(), lines(node, "follows").size());
    }
    assertTrue(followed.containsAll(leaders.keySet()), () -> leaders + " but " + followed);
  }

  /// Returns a node's log lines for one event. A kill may have truncated a line.
  private static List<Map<String, @Nullable Object>> lines(ServerProcess node, String event) {
    List<Map<String, @Nullable Object>> all =
        node.output()
            .lines()
            .filter(line -> line.startsWith("{\"time\":") && line.endsWith("}"))
            .map(Json::object)
            .toList();
    assertTrue(all.stream().allMatch(line -> node.node().equals(line.get("node"))));
    return all.stream().filter(line -> event.equals(line.get("event"))).toList();
  }
}
