package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.HostsFile;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Nodes `n1`, `n2` and so on that address each other by name and can restart at a new address,
/// like the pods of a StatefulSet.
final class RelocatableCluster implements AutoCloseable {
  final ServerCluster cluster;
  private final NamespaceNetwork network;
  private final HostsFile names;

  /// Creates the nodes. After a move, the old address stays in use for `cached`.
  RelocatableCluster(Path folder, int size, Duration cached) throws IOException {
    List<String> nodes = Stream.iterate(1, n -> n + 1).limit(size).map(n -> "n" + n).toList();
    Files.createDirectories(folder);
    names = new HostsFile(folder.resolve("hosts"), cached);
    Map<String, String> settings =
        Map.of(
            "HTTP_HOST",
            "0.0.0.0",
            "RAFT_HOST",
            "0.0.0.0",
            "DISCOVERY_STRATEGY",
            "static",
            "PEERS",
            nodes.stream().map(n -> name(n) + ":8080").collect(Collectors.joining(",")),
            "BOOTSTRAP_EXPECT",
            Integer.toString(size),
            "CLUSTER_TOKEN",
            ServerCluster.TOKEN,
            "SCHEDULED_DB_JVM_OPTIONS",
            Clusters.LOAD_JVM_OPTIONS + " " + names.option());
    cluster = Clusters.inNamespaces(folder, size, settings);
    network = (NamespaceNetwork) cluster.network();
    for (ServerProcess node : cluster.nodes()) {
      node.set("RAFT_ADVERTISE_HOST", name(node.node()));
      move(node);
    }
  }

  private static String name(String node) {
    return node + ".cluster.test";
  }

  /// Gives a node a new address for its next start.
  void move(ServerProcess node) {
    names.set(name(node.node()), network.move(node.node()));
  }

  @Override
  public void close() {
    names.close();
    cluster.close();
  }
}
