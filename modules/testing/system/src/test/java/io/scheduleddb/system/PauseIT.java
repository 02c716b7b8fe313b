package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The leader is suspended under load and replaced, and then resumes without knowing that.
@Timeout(7200)
class PauseIT {
  @TempDir private Path folder;

  @Test
  void aResumedLeaderServesNoStaleReadsAndStartsNoCalls() throws Exception {
    Duration length = Duration.ofSeconds(Clusters.soak("pause.seconds", 6));
    try (ServerCluster cluster = Clusters.forLoad(folder, 3)) {
      cluster.form(WAIT_TIMEOUT);
      try (Trial trial = Clusters.trial(cluster)) {
        for (int round = 0; round < Clusters.soak("pauses", 1); round++) {
          Await.pause(Duration.ofSeconds(4));
          pause(cluster, trial, length);
        }
        Await.pause(Duration.ofSeconds(4));
        Clusters.assertGuaranteesHeld(trial);
      }
    }
  }

  private static void pause(ServerCluster cluster, Trial trial, Duration length) throws Exception {
    ServerProcess leader = trial.harmLeader(Fault.Kind.PAUSE, node -> node::pause);
    try {
      ServerProcess successor = cluster.awaitAgreed(WAIT_TIMEOUT, cluster.others(leader));
      assertNotEquals(leader.node(), successor.node());
      Await.pause(length);
    } finally {
      leader.resume();
    }
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
  }
}
