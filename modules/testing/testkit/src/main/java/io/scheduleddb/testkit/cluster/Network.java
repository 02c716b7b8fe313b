package io.scheduleddb.testkit.cluster;

import java.net.InetAddress;

/// The network that connects the nodes of a cluster and the test process.
public interface Network extends AutoCloseable {

  /// Returns the location of the named node, which is the same on every call.
  NodePlace place(String node);

  /// Returns the address at which nodes can call the test process.
  InetAddress here();

  @Override
  void close();

  /// Returns a network in which all nodes use the loopback address, with distinct ports.
  static Network loopback() {
    return new LoopbackNetwork();
  }
}
