package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.DiscoveryStrategy;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The `gossip` strategy: the peers are the members of a group on `GOSSIP_PORT`. A node joins
/// through the seeds in `PEERS` (`host[:gossip_port]`), and one reachable seed is enough to find
/// all members.
///
/// Members advertise the address of their API. With a `CLUSTER_TOKEN`, only nodes that share it can
/// join; see [TokenEncryption].
public final class GossipDiscovery implements DiscoveryStrategy {
  private static final int MAX_PORT = 65_535;

  @Override
  public String name() {
    return "gossip";
  }

  @Override
  public Discovery open(Discovery.Setup setup) {
    int port = setup.gossipPort();
    if (port < 1 || port > MAX_PORT) {
      throw SetupValidator.of("GOSSIP_PORT", String.valueOf(port), "from 1 to " + MAX_PORT);
    }
    if (setup.peers().isEmpty()) {
      throw SetupValidator.of(
          "PEERS", "", "a comma-separated list of host[:gossip_port] for some nodes");
    }
    Set<HostPort> seeds = new LinkedHashSet<>();
    for (String entry : setup.peers()) {
      seeds.add(
          HostPort.parse(entry, port)
              .orElseThrow(() ->
                  SetupValidator.of("PEERS", entry, "host or host:gossip_port in each entry")));
    }
    return new GossipPeers(
        setup.clusterName(), setup.httpAddress(), port, seeds, encryption(setup));
  }

  private static @Nullable TokenEncryption encryption(Discovery.Setup setup) {
    String token = setup.token();
    return token == null || token.isEmpty()
        ? null
        : new TokenEncryption(token, setup.clusterName());
  }
}
