package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Tests a cluster that starts from an existing store.
@Timeout(90)
@Tag("extended")
class SeededLogTest {
  /// The index is as large as a timestamp in microseconds since the Unix epoch.
  private static final LogPosition SEED = new LogPosition(41, 1_790_000_000_000_000L);

  @TempDir Path directory;

  private void seed(TestCluster.Node node, TestCluster cluster, int jobs) throws Exception {
    StringBuilder store = new StringBuilder(SEED.term() + " " + SEED.index() + "\n");
    for (int i = 0; i < jobs; i++) {
      store.append('j').append(i).append('\n');
    }
    Path file = directory.resolve("store");
    Files.writeString(file, store);
    node.machine.replaceWith(file);
    Files.createDirectories(node.raft().resolve(".."));
    SeededLog.make(node.raft(), cluster.clusterId, node.self, SEED);
  }

  @Test
  void continuesAfterTheStoreInALaterTermAndAdmitsOtherNodes() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      TestCluster.Node first = cluster.node("n1~a");
      seed(first, cluster, 20);
      first.start(false);
      Await.SHORT.until("the first node leads", first::leads);
      cluster.write(20, 30);
      assertEquals(SEED.term() + 1, first.replicator().view().term());
      assertTrue(first.machine.applied().index() > SEED.index() + 10);
      cluster.node("n2~a").start(false);
      cluster.add("n2~a", null);
      cluster.awaitWritten("n2~a", 30);
      assertEquals(List.of("n1~a", "n2~a"), cluster.members());
      cluster.stop();
      cluster.nodes.values().forEach(node -> node.start(false));
      cluster.write(30, 35);
      cluster.awaitWritten("n1~a", 35);
      cluster.awaitWritten("n2~a", 35);
    }
  }

  @Test
  void restartsBeforeAnythingWasWritten() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      TestCluster.Node first = cluster.node("n1~a");
      seed(first, cluster, 5);
      first.start(false);
      first.crash();
      first.start(false);
      cluster.write(5, 8);
      cluster.awaitWritten("n1~a", 8);
    }
  }
}
