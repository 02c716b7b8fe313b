package io.scheduleddb.cluster.formation;

import static java.util.stream.Collectors.toCollection;

import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.cluster.PeerStatus.Stage;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The peers that one scan found, classified for the [FoundingRules]. An *empty* node is one that
/// belongs to no cluster yet.
final class FormationView {
  private final NodeIdentity self;
  private final List<PeerObservation> observations;
  private final TreeMap<String, FounderCandidate> candidates = new TreeMap<>();

  FormationView(NodeIdentity self, MembershipState state, List<PeerObservation> observations) {
    this.self = self;
    this.observations = observations;
    responses(this::takesPart)
        .map(response -> response.status())
        .forEach(s -> add(new FounderCandidate(s.peer().id(), s.endorses())));
    add(new FounderCandidate(self.id(), state.endorses()));
  }

  private void add(FounderCandidate candidate) {
    candidates.put(candidate.id(), candidate);
  }

  private boolean takesPart(PeerStatus status) {
    return status.stage() == Stage.FORMING && status.cluster() == null && sameGap(status);
  }

  private boolean sameGap(PeerStatus status) {
    return status.slotGap().equals(self.slotGap());
  }

  /// Returns the responses from other nodes with this cluster name whose status matches `which`.
  private Stream<PeerObservation.Response> responses(Predicate<PeerStatus> which) {
    return PeerObservation.responses(observations).stream()
        .filter(response -> response.status().clusterName().equals(self.clusterName()))
        .filter(response -> !response.status().peer().id().equals(self.id()))
        .filter(response -> which.test(response.status()));
  }

  /// Returns the nodes that are members of a cluster with this name, or are joining it.
  List<PeerObservation.Response> members() {
    return responses(s -> s.stage() == Stage.MEMBER && s.cluster() != null).toList();
  }

  /// Returns the nodes that were removed from a cluster with this name.
  List<PeerObservation.Response> removed() {
    return responses(s -> s.stage() == Stage.REMOVED).toList();
  }

  /// Returns the empty nodes with a different `SLOT_GAP`.
  List<PeerObservation.Response> otherGap() {
    return responses(s -> s.stage() == Stage.FORMING && !sameGap(s)).toList();
  }

  /// Returns the nodes with a different `CLUSTER_NAME`.
  List<PeerObservation.Response> otherClusterName() {
    return PeerObservation.responses(observations).stream()
        .filter(response -> !response.status().clusterName().equals(self.clusterName()))
        .toList();
  }

  /// Returns the other addresses that did not respond.
  List<PeerObservation.Silence> silent() {
    return PeerObservation.silences(observations).stream()
        .filter(silence -> !silence.address().equals(self.peer().httpAddress()))
        .toList();
  }

  /// Returns the number of known nodes, including unresponsive ones. It counts peer IDs instead of
  /// node names. That can only overestimate the number, which is safe because it raises the quorum.
  private int total() {
    Set<String> ids =
        responses(any -> true).map(response -> response.status().peer().id()).collect(names());
    ids.add(self.id());
    return ids.size() + silent().size();
  }

  /// Returns how many nodes must agree on a founder. The number is high enough that any two groups
  /// of that size have a node in common.
  int needed(int expect) {
    return Math.max(expect, total() / 2 + 1);
  }

  /// Returns the names of the empty nodes that the scan found, including this node. Names are used
  /// rather than peer IDs, so that a node that lost its disk is not counted twice.
  Set<String> seen() {
    return candidates.values().stream().map(FounderCandidate::node).collect(names());
  }

  /// Returns the names of the nodes that endorse the founder `id`.
  Set<String> endorsing(String id) {
    return candidates.values().stream()
        .filter(each -> each.endorses(id))
        .map(FounderCandidate::node)
        .collect(names());
  }

  /// Returns the preferred node among those that endorse themselves.
  @Nullable FounderCandidate standing() {
    return first(FounderCandidate::endorsesSelf);
  }

  /// Returns the preferred node among those that have not endorsed a founder.
  @Nullable FounderCandidate undecided() {
    return first(each -> each.endorses() == null);
  }

  @Nullable FounderCandidate candidate(String id) {
    return candidates.get(id);
  }

  /// Returns the node names that several peers share, with their peer IDs.
  Map<String, Set<String>> duplicateNames() {
    Map<String, Set<String>> byName = new TreeMap<>();
    Stream.concat(Stream.of(self.peer()), responses(any -> true).map(a -> a.status().peer()))
        .map(Peer::id)
        .forEach(id -> byName.computeIfAbsent(Peer.nodeOf(id), n -> new TreeSet<>()).add(id));
    byName.values().removeIf(ids -> ids.size() == 1);
    return byName;
  }

  private @Nullable FounderCandidate first(Predicate<FounderCandidate> which) {
    return candidates.values().stream().filter(which).sorted().findFirst().orElse(null);
  }

  private static Collector<String, ?, Set<String>> names() {
    return toCollection(TreeSet::new);
  }
}
