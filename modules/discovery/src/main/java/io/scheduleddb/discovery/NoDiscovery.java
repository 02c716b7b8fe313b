package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.DiscoveryStrategy;
import java.util.Set;

/// The `none` strategy, which finds no peers.
public final class NoDiscovery implements DiscoveryStrategy {
  @Override
  public String name() {
    return "none";
  }

  @Override
  public Discovery open(Discovery.Setup setup) {
    return new NoPeers();
  }

  private static final class NoPeers implements Discovery {
    @Override
    public Set<String> peers() {
      return Set.of();
    }

    @Override
    public void close() {}
  }
}
