package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/// The location of a node: its name, address, ports and command prefix.
///
/// @param prefix the start of the command line, for example to enter a network namespace
public record NodePlace(String node, String host, int httpPort, int raftPort, List<String> prefix) {
  /// The first port to use. All ports are below the ephemeral range, so that no client socket takes
  /// a node's port while the node is down.
  private static final int FIRST = 20_000;

  private static final int COUNT = 12_000;
  private static final String LOOPBACK = "127.0.0.1";
  private static final AtomicInteger next =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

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
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + Math.floorMod(next.getAndIncrement(), COUNT);
      try (ServerSocket socket = new ServerSocket()) {
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return port;
      } catch (IOException e) {
        // The port is in use.
      }
    }
    throw new IllegalStateException("no port is free from " + FIRST + " on");
  }
}
