package io.scheduleddb.testkit.cluster;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A network with one Linux namespace per node, joined by a bridge that this process can also
/// reach. A node can thus be partitioned from its peers while it stays connected to clients and
/// receivers. Requires root, `ip` and `nft`.
///
/// Each instance has its own subnet, `10.99.<number>.0/24`, and the names of its bridge, links and
/// namespaces contain the same number. A file lock reserves the number for the life of this
/// process. The next instance that reserves the number first removes anything that a killed process
/// left behind.
public final class NamespaceNetwork implements Network {
  private static final int NUMBERS = 200;
  private static final int HERE = 254;
  private static final int HTTP_PORT = 8080;
  private static final int RAFT_PORT = 7000;

  private final int number;
  private final FileChannel held;
  private final Thread atExit = new Thread(this::remove, "remove-namespaces");
  private final Map<String, NodePlace> places = new ConcurrentHashMap<>();
  private final Map<String, String> moved = new ConcurrentHashMap<>();
  private final AtomicInteger moves = new AtomicInteger();

  private NamespaceNetwork(int number, FileChannel held) {
    this.number = number;
    this.held = held;
  }

  /// Returns why this machine can't create such a network, or null if it can.
  public static @Nullable String missing() {
    String missing = ExternalProgram.missing(ExternalProgram.IP, ExternalProgram.NFT);
    if (missing != null) {
      return missing;
    }
    String probe = "sdb-probe-" + ProcessHandle.current().pid();
    if (!CommandLine.succeeds("ip", "netns", "add", probe)) {
      return "network namespaces need root";
    }
    boolean filters = CommandLine.succeeds("ip", "netns", "exec", probe, "nft", "add table inet t");
    CommandLine.run("ip", "netns", "del", probe);
    return filters ? null : "nft isn't allowed here";
  }

  /// Creates a network without nodes.
  public static NamespaceNetwork open() {
    for (int number = 0; number < NUMBERS; number++) {
      FileChannel held = tryHold(number);
      if (held != null) {
        NamespaceNetwork namespaces = new NamespaceNetwork(number, held);
        namespaces.remove();
        namespaces.build();
        Runtime.getRuntime().addShutdownHook(namespaces.atExit);
        return namespaces;
      }
    }
    throw new IllegalStateException("all subnet numbers are in use");
  }

  /// Reserves a subnet number with a file lock, or returns null if the number is in use. Closing
  /// the channel or exiting the process releases the lock.
  private static @Nullable FileChannel tryHold(int number) {
    Path file = Path.of("/tmp", "scheduled-db-network-" + number + ".lock");
    try {
      FileChannel channel =
          FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      FileLock lock = lockOf(channel);
      if (lock == null) {
        channel.close();
        return null;
      }
      return channel;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static @Nullable FileLock lockOf(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  private void build() {
    CommandLine.run("ip", "link", "add", bridge(), "type", "bridge");
    CommandLine.run("ip", "address", "add", address(HERE) + "/24", "dev", bridge());
    CommandLine.run("ip", "link", "set", bridge(), "up");
  }

  private String bridge() {
    return "sdb" + number;
  }

  private String address(int host) {
    return "10.99." + number + "." + host;
  }

  private String namespace(String node) {
    return "sdb" + number + "-" + node;
  }

  @Override
  public NodePlace place(String node) {
    return places.computeIfAbsent(node, any -> create(node, places.size() + 1));
  }

  private NodePlace create(String node, int host) {
    String namespace = namespace(node);
    String outside = bridge() + "x" + host;
    CommandLine.run("ip", "netns", "add", namespace);
    CommandLine.run(
        "ip", "link", "add", outside, "type", "veth", "peer", "name", "eth0", "netns", namespace);
    CommandLine.run("ip", "link", "set", outside, "master", bridge(), "up");
    CommandLine.run("ip", "-n", namespace, "link", "set", "lo", "up");
    CommandLine.run("ip", "-n", namespace, "address", "add", address(host) + "/24", "dev", "eth0");
    CommandLine.run("ip", "-n", namespace, "link", "set", "eth0", "up");
    List<String> prefix = List.of("ip", "netns", "exec", namespace);
    return new NodePlace(node, address(host), HTTP_PORT, RAFT_PORT, prefix);
  }

  /// Gives a stopped node a new secondary address and removes the previous one, if any. The test
  /// process keeps using the node's primary address.
  public String move(String node) {
    String address = "10.98." + number + "." + moves.incrementAndGet();
    String before = moved.put(node, address);
    if (before != null) {
      CommandLine.run("ip", "-n", namespace(node), "address", "del", before + "/24", "dev", "eth0");
    }
    CommandLine.run("ip", "-n", namespace(node), "address", "add", address + "/24", "dev", "eth0");
    return address;
  }

  @Override
  public InetAddress here() {
    try {
      return InetAddress.getByName(address(HERE));
    } catch (UnknownHostException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Drops all traffic between a node and its peers.
  public void isolate(String node) {
    filter(node, drop("input", "saddr") + drop("output", "daddr"));
  }

  /// Drops the traffic from a node's peers to the node.
  public void dropInbound(String node) {
    filter(node, drop("input", "saddr"));
  }

  /// Drops the traffic from a node to its peers.
  public void mute(String node) {
    filter(node, drop("output", "daddr"));
  }

  /// Drops what a node's peers send to one of its ports. Its own connections to them still work.
  public void closePort(String node, int port) {
    filter(node, drop("input", "saddr").replace(" drop", " tcp dport " + port + " drop"));
  }

  /// Removes the node's filter.
  public void heal(String node) {
    filter(node, "");
  }

  /// Returns an nftables chain that drops traffic with every address in the subnet except the test
  /// process's. The node can still reach itself through `lo`.
  private String drop(String hook, String side) {
    String interfaceMatch = hook.equals("input") ? "iifname" : "oifname";
    return """
    chain %s {
      type filter hook %s priority 0; policy accept;
      %s "eth0" ip %s %s-%s drop
    }
    """
        .formatted(hook, hook, interfaceMatch, side, address(1), address(HERE - 1));
  }

  /// Atomically replaces a node's filter.
  private void filter(String node, String chains) {
    String rules = "table inet cut {}\ndelete table inet cut\ntable inet cut {\n" + chains + "}\n";
    List<String> nft = List.of("ip", "netns", "exec", namespace(node), "nft", "-f", "-");
    CommandLine.run(nft, rules);
  }

  /// Removes the namespaces and links of this subnet number, and kills the processes in them.
  private void remove() {
    String prefix = namespace("");
    for (String line : CommandLine.run("ip", "netns", "list").lines().toList()) {
      String name = line.split(" ", 2)[0];
      if (name.startsWith(prefix)) {
        CommandLine.run("ip", "netns", "pids", name)
            .lines()
            .map(Long::parseLong)
            .flatMap(pid -> ProcessHandle.of(pid).stream())
            .forEach(ProcessHandle::destroyForcibly);
        CommandLine.run("ip", "netns", "del", name);
      }
    }
    removeLinks();
    if (Files.exists(Path.of("/sys/class/net", bridge()))) {
      CommandLine.run("ip", "link", "del", bridge());
    }
  }

  /// Removes the links explicitly. The kernel releases a namespace and its link only after the last
  /// connection has closed, which can take minutes.
  private void removeLinks() {
    String[] links = new File("/sys/class/net").list((_, name) -> name.startsWith(bridge() + "x"));
    for (String link : Objects.requireNonNull(links, "cannot list /sys/class/net")) {
      // The link may disappear concurrently.
      CommandLine.succeeds("ip", "link", "del", link);
    }
  }

  @Override
  public void close() {
    remove();
    Runtime.getRuntime().removeShutdownHook(atExit);
    try {
      held.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
