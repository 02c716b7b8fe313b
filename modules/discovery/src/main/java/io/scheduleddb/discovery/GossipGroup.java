package io.scheduleddb.discovery;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.TCP;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.stack.Protocol;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

/// A JGroups group over TCP that is used only for its membership view.
///
/// Each member's JGroups address contains its API address, so no application messages are needed.
/// Failures are detected by heartbeats instead of extra sockets, so one port is enough. After a
/// network partition, the two halves merge as soon as one half can reach a seed node in the other.
final class GossipGroup implements AutoCloseable {
  private static final String API = "http";
  private static final int CONNECT_MILLIS = 1_000;
  private static final int JOIN_MILLIS = 1_000;
  private static final int JOIN_ATTEMPTS = 3;
  private static final int HEARTBEAT_MILLIS = 1_000;
  private static final int SILENCE_MILLIS = 5_000;
  private static final int VERIFY_MILLIS = 500;
  private static final int MERGE_MIN_MILLIS = 500;
  private static final int MERGE_MAX_MILLIS = 2_000;

  private final TCPPING seeds = new TCPPING();

  /// Visible so that tests can simulate a partition.
  final JChannel channel;

  /// Joins the group, or creates it if no member is found. Blocks for a few seconds.
  ///
  /// @param cluster the group name; groups with other names are ignored
  /// @param http this node's API address. Peers connect to the gossip `port` on the same host
  GossipGroup(
      String cluster,
      String http,
      int port,
      Collection<HostPort> seeds,
      @Nullable TokenEncryption encryption)
      throws Exception {
    seed(seeds);
    channel =
        new JChannel(stack(InetAddress.getByName(HostPort.of(http).host()), port, encryption));
    channel.addAddressGenerator(
        () -> ExtendedUUID.randomUUID().put(API, http.getBytes(StandardCharsets.UTF_8)));
    try {
      channel.connect(cluster);
    } catch (Exception e) {
      channel.close();
      throw e;
    }
  }

  /// Resolves the seeds and uses them from now on. Returns the number that could not be resolved.
  int seed(Collection<HostPort> hosts) {
    List<InetSocketAddress> resolved =
        hosts.stream()
            .map(each -> new InetSocketAddress(each.host(), each.port()))
            .filter(each -> !each.isUnresolved())
            .toList();
    seeds.setInitialHosts(resolved);
    return hosts.size() - resolved.size();
  }

  /// Returns the API addresses of all members, including this node.
  Set<String> members() {
    Set<String> found = new LinkedHashSet<>();
    View view = channel.getView();
    for (Address member : view == null ? List.<Address>of() : view.getMembers()) {
      if (member instanceof ExtendedUUID address && address.keyExists(API)) {
        found.add(new String(address.get(API), StandardCharsets.UTF_8));
      }
    }
    return found;
  }

  private List<Protocol> stack(InetAddress host, int port, @Nullable TokenEncryption encryption)
      throws Exception {
    List<Protocol> layers = new ArrayList<>();
    layers.add(transport(host, port));
    if (encryption != null) {
      layers.add(encryption);
    }
    layers.add(seeds.setPortRange(0));
    layers.add(new MERGE3().setMinInterval(MERGE_MIN_MILLIS).setMaxInterval(MERGE_MAX_MILLIS));
    layers.add(new FD_ALL3().setTimeout(SILENCE_MILLIS).setInterval(HEARTBEAT_MILLIS));
    layers.add(new VERIFY_SUSPECT2().setTimeout(VERIFY_MILLIS));
    layers.add(new NAKACK2().useMcastXmit(false).logDiscardMessages(false));
    layers.add(new UNICAST3());
    layers.add(new STABLE());
    layers.add(
        new GMS()
            .setJoinTimeout(JOIN_MILLIS)
            .setMaxJoinAttempts(JOIN_ATTEMPTS)
            .printLocalAddress(false)
            .logViewWarnings(false));
    return layers;
  }

  /// Binds to `host`, or to all addresses if `host` isn't an address of this machine, for example
  /// behind NAT.
  private static TCP transport(InetAddress host, int port) throws Exception {
    boolean isLocal = NetworkInterface.getByInetAddress(host) != null;
    TCP tcp = new TCP();
    tcp.setSockConnTimeout(CONNECT_MILLIS);
    tcp.setBindAddr(isLocal ? host : InetAddress.getByName("0.0.0.0"));
    tcp.setBindPort(port).setPortRange(0).logDiscardMsgs(false).logDiscardMsgsVersion(false);
    if (!isLocal) {
      tcp.setExternalAddr(host);
    }
    return tcp;
  }

  /// Leaves the group gracefully, within a second or two.
  @Override
  public void close() {
    channel.close();
  }
}
