package io.scheduleddb.cluster.peer;

import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.cluster.node.ClusterOptions;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Finds the leader and the members on behalf of a node whose log has no contact with its cluster.
/// The search queries the discovered peers, the members listed in the log, and the leaders that
/// other nodes have reported. Not thread-safe.
public final class ClusterSearch {
  private final JoinRequest self;
  private final Discovery discovery;
  private final PeerScanner scanner;
  private final Set<String> known = new TreeSet<>();

  /// @param hint the address of a node that knows the cluster, or null
  public ClusterSearch(
      JoinRequest self,
      Discovery discovery,
      PeerLink link,
      ClusterOptions options,
      @Nullable String hint) {
    this.self = self;
    this.discovery = discovery;
    this.scanner = new PeerScanner(link, options);
    if (hint != null) {
      known.add(hint);
    }
  }

  /// @param view the cluster according to this node's log
  public PeerScan scan(ClusterView view) throws InterruptedException {
    Set<String> addresses = new TreeSet<>(discovery.peers());
    addresses.addAll(known);
    view.members().stream()
        .map(Member::httpAddress)
        .filter(Objects::nonNull)
        .forEach(addresses::add);
    addresses.remove(self.peer().httpAddress());
    PeerScan found = new PeerScan(self, scanner.scan(addresses));
    known.addAll(found.leaderAddresses());
    return found;
  }
}
