package io.scheduleddb.server.credentials;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.ClusterView.Member;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The addresses at which this node expects other nodes, and thus the names that a peer's
/// certificate may have.
///
/// The members in the local log are not enough. A joining node has no members in its log yet. A
/// node that was down doesn't know the members that were added meanwhile, although one of them may
/// be the leader or may need this node's vote. The set therefore also includes the nodes that
/// discovery finds, those that ask to join, and those that other nodes report in [#refresh].
/// Thread-safe.
public final class KnownNodes {
  private static final int MAX_ADDRESSES = 256;

  /// How long an address is remembered. This is long enough for a removed node to report the
  /// results of its last calls.
  private static final Duration RETENTION = Duration.ofMinutes(10);

  private final String ownHost;
  private final String clusterName;

  /// HTTP addresses, as `host:port`.
  private final RecentSet<String> addresses;

  private volatile Supplier<List<Member>> members = List::of;
  private volatile @Nullable Function<String, PeerStatus> status;

  /// @param ownHost the host at which the other nodes reach this one
  public KnownNodes(String ownHost, String clusterName, LongSupplier nanoTime) {
    this.ownHost = ownHost;
    this.clusterName = clusterName;
    this.addresses = new RecentSet<>(MAX_ADDRESSES, RETENTION, nanoTime);
  }

  /// Wraps `discovery`, so that every peer that it finds becomes a known node.
  public Discovery observe(Discovery discovery) {
    return new Discovery() {
      @Override
      public Set<String> peers() {
        Set<String> found = discovery.peers();
        found.forEach(addresses::add);
        return found;
      }

      @Override
      public Set<String> gone(Set<String> nodes) {
        return discovery.gone(nodes);
      }

      @Override
      public Plan planFor(String node) {
        return discovery.planFor(node);
      }

      @Override
      public @Nullable String lastError() {
        return discovery.lastError();
      }

      @Override
      public void close() {
        discovery.close();
      }
    };
  }

  /// Treats the members of the running log as known nodes from now on.
  ///
  /// @param current supplies the members without blocking
  /// @param ask returns the status of the node at an address, after verifying its certificate
  public void trackMembers(Supplier<List<Member>> current, Function<String, PeerStatus> ask) {
    members = current;
    status = ask;
  }

  void add(String address) {
    addresses.add(address);
  }

  /// Returns whether the certificate is valid for the host of a known node, including this one.
  boolean includes(CertificateProfile certificate) {
    List<Member> current = members.get();
    for (Member member : current) {
      if (member.httpAddress() != null) {
        addresses.add(member.httpAddress());
      }
    }
    return certificate.covers(ownHost)
        || current.stream().map(Member::address).anyMatch(certificate::covers)
        || addresses.elements().stream().anyMatch(certificate::covers);
  }

  /// Asks all known nodes for their members, if the log is running. Blocks for up to two seconds.
  void refresh() {
    Function<String, PeerStatus> ask = status;
    if (ask == null) {
      return;
    }
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      addresses.elements().forEach(address -> threads.execute(() -> learn(ask, address)));
    }
  }

  private void learn(Function<String, PeerStatus> ask, String address) {
    try {
      PeerStatus peer = ask.apply(address);
      if (peer.clusterName().equals(clusterName) && peer.stage() == PeerStatus.Stage.MEMBER) {
        peer.memberAddresses().forEach(addresses::add);
        // Nodes of release 1.0 report only the leader's address.
        if (peer.leader() != null) {
          addresses.add(peer.leader());
        }
      }
    } catch (PeerLinkException | ProblemException e) {
      // Ignore the failure: another node may respond, and the next refused certificate starts
      // another refresh.
    }
  }
}
