package io.scheduleddb.testkit.cluster;

import java.util.List;

/// The location of a node: its name, address, ports and command prefix.
///
/// @param prefix the start of the command line, for example to enter a network namespace
public record NodePlace(String node, String host, int httpPort, int raftPort, List<String> prefix) {
  private static final String LOOPBACK = "127.0.0.1";

  public NodePlace {
    prefix = List.copyOf(prefix);
  }

  /// Returns a location on the loopback address with unused ports.
  public static NodePlace onLoopback(String node) {
    return new NodePlace(node, LOOPBACK, freePort(), freePort(), List.of());
  }

  public String httpAddress() {
    return host + ":" + httpPort;
  }

  public String url() {
    return "http://" + httpAddress();
  }

  /// Returns an unused loopback port.
  public static int freePort() {
    return FreePorts.next();
  }
}
