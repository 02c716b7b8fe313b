package io.scheduleddb.cluster.formation;

import static java.util.stream.Collectors.toCollection;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.node.OutdatedMemberException;
import io.scheduleddb.cluster.node.SettingConflictException;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/// The rules by which *empty* nodes agree on the founder of their cluster. An empty node is one
/// that belongs to no cluster yet. The rules use no clock, network or disk.
///
/// Each node *endorses* one founder, and stores that choice so that it survives crashes. A node
/// founds the cluster once a quorum of nodes, including itself, report that they endorse it. Any
/// two quorums have a node in common. Nodes are ranked by name.
///
/// - Rule 1: A node *stands* as a candidate (endorses itself) only if all of these conditions hold:
///   it hasn't endorsed a founder yet, it sees enough empty nodes, none of those nodes stands, and
///   it ranks first among the undecided nodes.
/// - Rule 2: A node endorses another node only if that node stands. It changes an existing
///   endorsement only under rule 3 or 4.
/// - Rule 3: A candidate that sees a higher-ranked candidate withdraws permanently and endorses
///   that candidate.
/// - Rule 4: A node stops endorsing a candidate only after the candidate itself has reported its
///   withdrawal.
///
/// There can't be two founders. Their quorums would have a node in common, and that node would have
/// had to stop endorsing one of the two. Rule 4 allows that only after a withdrawal, and a founder
/// never withdraws. Stale reports are harmless, because an endorsement remains valid until its
/// candidate withdraws, and a withdrawal is permanent. The highest-ranked node that ever stands
/// never withdraws, so all nodes end up endorsing that node once they can reach each other.
/// `DESIGN.md` lists the assumptions.
public class FoundingRules {
  private final NodeIdentity self;
  private final int expect;

  /// @param expect `BOOTSTRAP_EXPECT`, the minimum number of participants. If discovery may miss
  ///   nodes, this number must exceed half of all nodes that will ever start with an empty disk
  public FoundingRules(NodeIdentity self, int expect) {
    Invariant.check(expect > 0, "BOOTSTRAP_EXPECT", expect);
    this.self = self;
    this.expect = expect;
  }

  /// Returns the next step, given this node's stored state and its observations, which may be stale
  /// or incomplete.
  ///
  /// @throws SettingConflictException if a cluster with this name has a different `SLOT_GAP`
  public FormationStep next(MembershipState state, List<PeerObservation> observations) {
    FormationView view = new FormationView(self, state, observations);
    if (!view.members().isEmpty()) {
      return existing(view);
    }
    if (!view.removed().isEmpty()) {
      return new FormationStep.Wait(FormationMessages.onlyRemoved(view));
    }
    String endorsed = state.endorses();
    int needed = view.needed(expect);
    if (endorsed == null) {
      return choose(view, needed);
    }
    return endorsed.equals(self.id()) ? stand(view, needed) : follow(view, endorsed);
  }

  private FormationStep existing(FormationView view) {
    Set<UUID> clusters =
        view.members().stream()
            .map(response -> response.status().cluster())
            .collect(toCollection(TreeSet::new));
    if (clusters.size() > 1) {
      return new FormationStep.Wait(FormationMessages.twoClusters(self, view));
    }
    view.members().forEach(each -> OutdatedMemberException.throwIfOutdated(each.status()));
    PeerObservation.Response member = view.members().getFirst();
    if (!member.status().slotGap().equals(self.slotGap())) {
      throw new SettingConflictException(FormationMessages.otherSlotGap(self, member));
    }
    return new FormationStep.Join(clusters.iterator().next(), member.address());
  }

  private FormationStep choose(FormationView view, int needed) {
    if (view.seen().size() < needed) {
      return new FormationStep.Wait(FormationMessages.tooFew(self, view, needed));
    }
    FounderCandidate standing = view.standing();
    if (standing != null) {
      return new FormationStep.Endorse(standing.id());
    }
    FounderCandidate first = view.undecided();
    return first == null || first.id().equals(self.id())
        ? new FormationStep.Endorse(self.id())
        : new FormationStep.Wait(FormationMessages.notStanding(self, view, first));
  }

  private FormationStep stand(FormationView view, int needed) {
    FounderCandidate first = view.standing();
    if (first != null && first.precedes(self.id())) {
      return new FormationStep.Endorse(first.id());
    }
    return view.endorsing(self.id()).size() >= needed
        ? new FormationStep.Found(needed)
        : new FormationStep.Wait(FormationMessages.tooFewEndorse(self, view, needed));
  }

  private FormationStep follow(FormationView view, String endorsed) {
    FounderCandidate founder = view.candidate(endorsed);
    FounderCandidate first = view.standing();
    return founder != null && founder.endorsesOther() && first != null && first.precedes(endorsed)
        ? new FormationStep.Endorse(first.id())
        : new FormationStep.Wait(FormationMessages.notFounded(self, view, endorsed));
  }
}
