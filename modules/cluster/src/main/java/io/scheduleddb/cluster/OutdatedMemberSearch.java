package io.scheduleddb.cluster;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.OutdatedMemberException;
import io.scheduleddb.cluster.peer.PeerObservation;
import io.scheduleddb.cluster.peer.PeerScanner;
import java.util.Collection;
import java.util.UUID;

/// Keeps a node from migrating its store while a member runs a release before 1.5.
///
/// Such a member can't read the oldest log format that this version writes, so it would stop as
/// soon as this node leads. A node that exits before its migration can still run its old release.
public record OutdatedMemberSearch(UUID cluster, PeerLink link, ClusterOptions options) {
  /// Asks the nodes at `addresses` once, and ignores those that don't respond.
  ///
  /// @throws OutdatedMemberException if one of them is an outdated member of the cluster
  public void requireNone(Collection<String> addresses) throws InterruptedException {
    PeerObservation.responses(new PeerScanner(link, options).scan(addresses)).stream()
        .map(PeerObservation.Response::status)
        .filter(each -> each.stage() == PeerStatus.Stage.MEMBER && cluster.equals(each.cluster()))
        .forEach(OutdatedMemberException::throwIfOutdated);
  }
}
