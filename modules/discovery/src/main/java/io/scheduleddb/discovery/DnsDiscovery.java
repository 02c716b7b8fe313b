package io.scheduleddb.discovery;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.DiscoveryStrategy;
import java.util.regex.Pattern;

/// The `dns` strategy, which finds peers by resolving `DNS_NAME`.
///
/// A plain name yields its A and AAAA records, combined with this node's HTTP port. A name that
/// starts with `_` yields the targets and ports of its SRV records. SRV is preferable, because
/// targets are names and stay valid when a node's address changes.
public final class DnsDiscovery implements DiscoveryStrategy {
  private static final Pattern NAME =
      Pattern.compile(
          "(?=.{1,253}$)[A-Za-z0-9_]([A-Za-z0-9_-]{0,62})(\\.[A-Za-z0-9_-]{1,63})*\\.?");

  private final String servers;

  public DnsDiscovery() {
    this(SrvRecords.SYSTEM);
  }

  /// @param servers the name servers for SRV queries, as a URL for the JDK's DNS provider
  DnsDiscovery(String servers) {
    this.servers = servers;
  }

  @Override
  public String name() {
    return "dns";
  }

  @Override
  public Discovery open(Discovery.Setup setup) {
    String name =
        SetupValidator.checked(
            "DNS_NAME", setup.dnsName(), NAME, "a name with addresses, or _service._proto.name");
    if (name.startsWith("_")) {
      return new LookupPeers(name, new SrvRecords(servers, name));
    }
    int port = HostPort.of(setup.httpAddress()).port();
    return new LookupPeers(name, new AddressRecords(name, port));
  }
}
