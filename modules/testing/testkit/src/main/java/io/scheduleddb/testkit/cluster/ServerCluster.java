package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster of nodes that run the product's runtime image, named `n1`, `n2` and so on. Start and
/// stop nodes from one thread; any thread can send requests.
public final class ServerCluster implements AutoCloseable {
  /// The cluster token, which authenticates traffic between nodes.
  public static final String TOKEN = "the-token-of-the-tests";

  /// The default slot length, which is short so that a trial covers many slots.
  public static final Duration SLOT_GAP = Duration.ofSeconds(2);

  private final Options options;
  private final Network network;
  private final List<ServerProcess> nodes = new CopyOnWriteArrayList<>();

  /// The cluster's configuration.
  ///
  /// @param directory contains one subdirectory per node
  /// @param settings additions and overrides for all nodes; if they include `DISCOVERY_STRATEGY`,
  ///   no default discovery settings are added
  public record Options(Path image, Path directory, Map<String, String> settings) {
    public Options {
      settings = Map.copyOf(settings);
    }
  }

  /// Creates nodes that all know each other as peers, without starting them.
  ///
  /// @param network closed together with the cluster
  public ServerCluster(Options options, Network network, int size) {
    this.options = options;
    this.network = network;
    List<String> names = Stream.iterate(1, n -> n + 1).limit(size).map(n -> "n" + n).toList();
    names.forEach(name -> nodes.add(create(name, names, Map.of())));
  }

  /// Adds a node, without starting it. Its peers are itself and all existing nodes.
  public ServerProcess add(Map<String, String> settings) {
    String name = "n" + (nodes.size() + 1);
    List<String> names = new ArrayList<>(nodes.stream().map(ServerProcess::node).toList());
    names.add(name);
    ServerProcess node = create(name, names, settings);
    nodes.add(node);
    return node;
  }

  private ServerProcess create(String name, List<String> peers, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>();
    if (!options.settings().containsKey("DISCOVERY_STRATEGY")) {
      all.putAll(discovery(peers));
    }
    all.put("SLOT_GAP", SLOT_GAP.toSeconds() + "s");
    // Keep the JVMs small, because several short-lived nodes share a few cores.
    all.put("SCHEDULED_DB_JVM_OPTIONS", "-Xmx96m -XX:TieredStopAtLevel=1");
    all.putAll(options.settings());
    all.putAll(settings);
    Path directory = options.directory().resolve(name);
    return new ServerProcess(options.image(), directory, network.place(name), all);
  }

  private Map<String, String> discovery(List<String> peers) {
    List<String> addresses = peers.stream().map(peer -> network.place(peer).httpAddress()).toList();
    return Map.of(
        "DISCOVERY_STRATEGY",
        "static",
        "PEERS",
        String.join(",", addresses),
        "BOOTSTRAP_EXPECT",
        Integer.toString(peers.size()),
        "CLUSTER_TOKEN",
        TOKEN);
  }

  /// Returns a node by its number, which is 1 for `n1`.
  public ServerProcess node(int number) {
    return nodes.get(number - 1);
  }

  public List<ServerProcess> nodes() {
    return List.copyOf(nodes);
  }

  /// Returns the running nodes.
  public List<ServerProcess> running() {
    return nodes.stream().filter(ServerProcess::isRunning).toList();
  }

  /// Returns all nodes except `node`.
  public List<ServerProcess> others(ServerProcess node) {
    return nodes.stream().filter(each -> each != node).toList();
  }

  public Network network() {
    return network;
  }

  /// Starts all nodes, waits until they form a cluster, and returns the leader.
  public ServerProcess form(Duration timeout) throws InterruptedException {
    nodes.forEach(ServerProcess::start);
    return awaitMembers(timeout, nodes);
  }

  /// Waits until `members` are ready and agree on a leader, and until that leader's member list
  /// contains exactly these nodes. Returns that leader.
  public ServerProcess awaitMembers(Duration timeout, List<ServerProcess> members)
      throws InterruptedException {
    Set<String> names = members.stream().map(ServerProcess::node).collect(Collectors.toSet());
    Await.within(timeout)
        .until(
            "the members are " + names,
            () -> {
              ServerProcess leader = agreed(members);
              NodeStatus status = leader == null ? null : NodeStatus.of(leader.api());
              return status != null && status.memberNodes().equals(names);
            },
            this::describe);
    return awaitAgreed(timeout, members);
  }

  /// Waits until `members` are ready and agree on a leader, and returns it.
  public ServerProcess awaitAgreed(Duration timeout, List<ServerProcess> members)
      throws InterruptedException {
    Await.within(timeout)
        .until("the members agree on a leader", () -> agreed(members) != null, this::describe);
    ServerProcess leader = agreed(members);
    return leader != null ? leader : awaitAgreed(timeout, members);
  }

  private @Nullable ServerProcess agreed(List<ServerProcess> members) throws InterruptedException {
    String leader = null;
    for (ServerProcess member : members) {
      NodeStatus status = NodeStatus.of(member.api());
      if (status == null || status.leader() == null || !member.responses("/health/ready")) {
        return null;
      }
      if (leader != null && !leader.equals(status.leader())) {
        return null;
      }
      leader = status.leader();
    }
    String name = Objects.requireNonNull(leader, "no members");
    return members.stream().filter(member -> member.node().equals(name)).findFirst().orElse(null);
  }

  /// Describes the state of all nodes, for failure messages.
  public String describe() {
    return nodes.stream().map(ServerCluster::describe).collect(Collectors.joining("\n"));
  }

  private static String describe(ServerProcess node) {
    String state = "isn't running";
    if (node.isRunning()) {
      try {
        state = node.api().get("/health").body() + " " + NodeStatus.of(node.api());
      } catch (IOException e) {
        state = "isn't responding: " + e;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        state = "interrupted";
      }
    }
    return node.node() + " " + state + "\n" + node.lastOutput();
  }

  @Override
  public void close() {
    nodes.forEach(ServerProcess::close);
    network.close();
  }
}
