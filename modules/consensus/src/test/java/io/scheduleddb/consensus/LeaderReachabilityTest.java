package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a follower's contact with its leader, which determines its readiness.
@Timeout(120)
class LeaderReachabilityTest {
  @TempDir Path directory;

  @Test
  void aFollowerThatHearsTheLeaderButCannotReachItIsUnhealthy() {
    try (Trio trio = new Trio(directory)) {
      RatisReplicator follower = trio.follower();
      TestNodes.await(() -> follower.view().trouble() == null);
      String leader = trio.company.leader().self.httpAddress();

      trio.company.link.cut(leader);

      TestNodes.await(() -> !follower.view().hasLeaderContact());
      ClusterView view = follower.view();
      assertEquals(leader, view.leaderAddress());
      assertTrue(String.valueOf(view.trouble()).contains("can't reach the leader"), view::trouble);
      trio.mend();
      TestNodes.await(() -> follower.view().trouble() == null);
    }
  }

  @Test
  void anElectionDoesNotMakeANodeUnhealthy() throws Exception {
    try (Company company = new Company(directory, ConsensusOptions.Limits.DEFAULT)) {
      company.form("n1~x", "n2~x", "n3~x");
      Company.Seat leader = company.leader();
      RatisReplicator follower =
          company.seats.values().stream().filter(it -> !it.leads()).findAny().orElseThrow().node();
      TestNodes.await(() -> follower.view().trouble() == null);

      leader.crash();

      TestNodes.await(() -> {
        ClusterView view = follower.view();
        assertNull(view.trouble());
        return view.leader() != null && !leader.self.id().equals(view.leader());
      });
    }
  }
}
