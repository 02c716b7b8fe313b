package io.scheduleddb.testkit.cluster;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// A network in which all nodes use the loopback address, with distinct ports.
final class LoopbackNetwork implements Network {
  private final Map<String, NodePlace> places = new ConcurrentHashMap<>();

  @Override
  public NodePlace place(String node) {
    return places.computeIfAbsent(node, NodePlace::onLoopback);
  }

  @Override
  public InetAddress here() {
    return InetAddress.getLoopbackAddress();
  }

  @Override
  public void close() {
    // There is nothing to release.
  }
}
