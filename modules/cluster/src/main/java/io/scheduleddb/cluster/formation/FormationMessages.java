package io.scheduleddb.cluster.formation;

import static java.util.stream.Collectors.joining;

import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Explains what a cluster formation is waiting for. `/health` shows these messages while a node is
/// not ready.
final class FormationMessages {
  private FormationMessages() {}

  static String tooFew(NodeIdentity self, FormationView view, int needed) {
    return "%d nodes are required to found a cluster; found: %s"
            .formatted(needed, names(view.seen()))
        + anomalies(self, view);
  }

  static String notStanding(NodeIdentity self, FormationView view, FounderCandidate first) {
    return "%s is first among the nodes found (%s) and should found the cluster, but it is not"
            .formatted(first.node(), names(view.seen()))
        + " a candidate yet; check that it can reach the other nodes"
        + anomalies(self, view);
  }

  static String tooFewEndorse(NodeIdentity self, FormationView view, int needed) {
    return "this node will found the cluster once %d nodes endorse it; endorsed by: %s; found: %s"
            .formatted(needed, names(view.endorsing(self.id())), names(view.seen()))
        + anomalies(self, view);
  }

  static String notFounded(NodeIdentity self, FormationView view, String endorsed) {
    return "this node has endorsed %s and is waiting for it to found the cluster"
            .formatted(Peer.nodeOf(endorsed))
        + (view.candidate(endorsed) == null ? missing(view, endorsed) : "")
        + anomalies(self, view);
  }

  /// Names only nodes that have reported belonging to no cluster. Any other may have joined the
  /// founder, and may have the last copy of its data.
  private static String missing(FormationView view, String endorsed) {
    return ("; peer %s is not responding. If its data is permanently lost and no other node has"
            + " joined it, stop %s and empty only their data directories, which contain no jobs")
        .formatted(endorsed, names(view.seen()));
  }

  static String twoClusters(NodeIdentity self, FormationView view) {
    return "two clusters are named \"%s\", and this node cannot determine which to join: %s"
        .formatted(
            self.clusterName(),
            list(view.members(), a -> a.address() + " is in " + a.status().cluster()));
  }

  static String onlyRemoved(FormationView view) {
    return ("a cluster with this name already exists, but only removed nodes respond: %s;"
            + " no new cluster is founded while they are running")
        .formatted(list(view.removed(), a -> a.status().peer().node() + " at " + a.address()));
  }

  static String otherSlotGap(NodeIdentity self, PeerObservation.Response member) {
    return "SLOT_GAP: \"%s\" conflicts with cluster \"%s\", whose member %s has \"%s\""
        .formatted(self.slotGap(), self.clusterName(), member.address(), member.status().slotGap());
  }

  /// Describes unresponsive and misconfigured peers.
  private static String anomalies(NodeIdentity self, FormationView view) {
    List<String> all = new ArrayList<>();
    add(all, "not responding: ", list(view.silent(), PeerObservation.Silence::text));
    add(
        all,
        "SLOT_GAP is %s here, but ".formatted(self.slotGap()),
        list(view.otherGap(), a -> a.status().slotGap() + " at " + a.address()));
    add(
        all,
        "CLUSTER_NAME is \"%s\" here, but ".formatted(self.clusterName()),
        list(
            view.otherClusterName(),
            a -> "\"" + a.status().clusterName() + "\" at " + a.address()));
    view.duplicateNames()
        .forEach((name, ids) -> all.add("two nodes have NODE_ID " + name + ": " + names(ids)));
    return all.stream().map(each -> "; " + each).collect(joining());
  }

  private static void add(List<String> all, String heading, String items) {
    if (!items.isEmpty()) {
      all.add(heading + items);
    }
  }

  private static <T> String list(List<T> items, Function<T, String> text) {
    return items.stream().map(text).distinct().sorted().collect(joining(", "));
  }

  private static String names(Set<String> names) {
    return String.join(", ", names);
  }
}
