package io.scheduleddb.consensus;

import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.util.List;

/// A [TestCluster] of three nodes, numbered 0 to 2.
public final class ThreeNodeCluster implements AutoCloseable {
  public final TestCluster cluster;
  final List<FileStateMachine> machines;
  public final List<RatisReplicator> replicators;

  public ThreeNodeCluster(Path directory) {
    cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
    cluster.form("n1~x", "n2~x", "n3~x");
    machines = cluster.nodes.values().stream().map(node -> node.machine).toList();
    replicators = cluster.nodes.values().stream().map(TestCluster.Node::replicator).toList();
  }

  /// Cuts all HTTP connections between the nodes. Raft still works.
  void cut() {
    cluster.nodes.values().forEach(node -> cluster.link.cut(node.self.httpAddress()));
  }

  void restore() {
    cluster.nodes.values().forEach(node -> cluster.link.restore(node.self.httpAddress()));
  }

  int leader() {
    for (int i = 0; i < 3; i++) {
      if (replicators.get(i).view().leads()) {
        return i;
      }
    }
    return -1;
  }

  RatisReplicator follower() {
    Await.SHORT.untilValue("a node leads", () -> leader(), it -> it >= 0);
    return replicators.get((leader() + 1) % 3);
  }

  @Override
  public void close() {
    replicators.forEach(RatisReplicator::close);
  }
}
