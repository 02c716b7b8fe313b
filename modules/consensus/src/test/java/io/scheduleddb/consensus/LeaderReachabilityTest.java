package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a follower's contact with its leader, which determines its readiness.
@Timeout(120)
@Tag("extended")
class LeaderReachabilityTest {
  @TempDir Path directory;

  @Test
  void aFollowerThatHearsTheLeaderButCannotReachItIsUnhealthy() {
    try (ThreeNodeCluster threeNodes = new ThreeNodeCluster(directory)) {
      RatisReplicator follower = threeNodes.follower();
      Await.SHORT.untilEquals(
          "the follower's health problem", null, () -> follower.view().trouble());
      String leader = threeNodes.cluster.leader().self.httpAddress();

      threeNodes.cluster.link.cut(leader);

      Await.SHORT.until(
          "the follower loses contact with the leader", () -> !follower.view().hasLeaderContact());
      ClusterView view = follower.view();
      assertEquals(leader, view.leaderAddress());
      assertTrue(String.valueOf(view.trouble()).contains("can't reach the leader"), view::trouble);
      threeNodes.restore();
      Await.SHORT.untilEquals(
          "the follower's health problem", null, () -> follower.view().trouble());
    }
  }

  @Test
  void anElectionDoesNotMakeANodeUnhealthy() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~x", "n2~x", "n3~x");
      TestCluster.Node leader = cluster.leader();
      RatisReplicator follower =
          cluster.nodes.values().stream()
              .filter(it -> !it.leads())
              .findAny()
              .orElseThrow()
              .replicator();
      Await.SHORT.untilEquals(
          "the follower's health problem", null, () -> follower.view().trouble());

      leader.crash();

      Await.SHORT.until(
          "the follower knows a new leader",
          () -> {
            ClusterView view = follower.view();
            assertNull(view.trouble());
            return view.leader() != null && !leader.self.id().equals(view.leader());
          });
    }
  }
}
