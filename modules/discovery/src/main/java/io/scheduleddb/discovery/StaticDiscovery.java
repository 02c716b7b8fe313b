package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.DiscoveryStrategy;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

/// The `static` strategy, which takes the peers from `PEERS`.
///
/// Names are passed on unresolved, so each connection follows a peer's current address. A name that
/// does not resolve yet is not an error, because its node may not have started.
public final class StaticDiscovery implements DiscoveryStrategy {
  @Override
  public String name() {
    return "static";
  }

  @Override
  public Discovery open(Discovery.Setup setup) {
    if (setup.peers().isEmpty()) {
      throw SetupValidator.of(
          "PEERS", "", "a comma-separated list with one host:http_port per node");
    }
    Set<String> peers = new LinkedHashSet<>();
    for (String entry : setup.peers()) {
      peers.add(
          HostPort.parse(entry)
              .orElseThrow(() -> SetupValidator.of("PEERS", entry, "host:http_port in each entry"))
              .toString());
    }
    return new Listed(Collections.unmodifiableSet(peers));
  }

  private record Listed(Set<String> peers) implements Discovery {
    @Override
    public void close() {}
  }
}
