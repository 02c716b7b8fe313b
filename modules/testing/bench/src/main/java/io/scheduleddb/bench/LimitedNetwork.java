package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A loopback network that starts each node in a cgroup of its own. The launcher and the JVM then
/// see the cgroup's limit, as they do in a container.
final class LimitedNetwork implements Network {
  private static final Path ROOT = Path.of("/sys/fs/cgroup");

  /// Whether the machine uses cgroups v2.
  static final boolean UNIFIED = Files.exists(ROOT.resolve("cgroup.controllers"));

  private final Limit limit;
  private final Map<String, NodePlace> places = new ConcurrentHashMap<>();

  /// A limit that applies to each of several cgroups.
  interface Limit extends AutoCloseable {
    /// Creates a limited cgroup, and returns the file that lists its processes.
    Path addGroup() throws IOException;

    /// Removes the cgroups. Call it after the processes have exited.
    @Override
    void close();
  }

  LimitedNetwork(Limit limit) {
    this.limit = limit;
  }

  /// Creates a cgroup that has this controller.
  static Path createGroup(String controller) throws IOException {
    return Files.createTempDirectory(
        UNIFIED ? ROOT : ROOT.resolve(controller), "scheduled-db-bench-");
  }

  @Override
  public NodePlace place(String node) {
    return places.computeIfAbsent(node, this::limitedPlace);
  }

  private NodePlace limitedPlace(String node) {
    try {
      List<String> prefix =
          List.of("sh", "-c", "echo $$ >\"$0\" && exec \"$@\"", limit.addGroup().toString());
      NodePlace place = NodePlace.onLoopback(node);
      return new NodePlace(node, place.host(), place.httpPort(), place.raftPort(), prefix);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public InetAddress here() {
    return InetAddress.getLoopbackAddress();
  }

  @Override
  public void close() {
    limit.close();
  }
}
