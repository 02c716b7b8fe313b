package io.scheduleddb.cluster.formation;

import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Variants of the founding rules, each with one defect. The tests must detect every one of them.
public enum BrokenRules {
  /// Abandons the endorsed founder as soon as a preferred node stands.
  MOVES_WITHOUT_A_WITHDRAWAL {
    @Override
    @Nullable FormationStep instead(
        NodeIdentity self, int expect, MembershipState state, FormationView view) {
      FounderCandidate first = view.standing();
      String endorsed = state.endorses();
      boolean better = first != null && endorsed != null && first.precedes(endorsed);
      return better && view.members().isEmpty() ? new FormationStep.Endorse(first.id()) : null;
    }
  },
  /// Stands again after it has withdrawn.
  STANDS_AFTER_WITHDRAWING {
    @Override
    @Nullable FormationStep instead(
        NodeIdentity self, int expect, MembershipState state, FormationView view) {
      String endorsed = state.endorses();
      boolean alone = endorsed != null && view.candidate(endorsed) == null;
      return alone && view.members().isEmpty() ? new FormationStep.Endorse(self.id()) : null;
    }
  },
  /// Founds the cluster with one endorsement too few.
  FOUNDS_WITH_TOO_FEW {
    @Override
    @Nullable FormationStep instead(
        NodeIdentity self, int expect, MembershipState state, FormationView view) {
      boolean stands = self.id().equals(state.endorses());
      boolean enough = view.endorsing(self.id()).size() >= view.needed(expect) - 1;
      return stands && enough && view.members().isEmpty() ? new FormationStep.Found(expect) : null;
    }
  },
  /// Founds the cluster when enough nodes endorse it, even though it endorses another node.
  FOUNDS_AFTER_WITHDRAWING {
    @Override
    @Nullable FormationStep instead(
        NodeIdentity self, int expect, MembershipState state, FormationView view) {
      boolean enough = view.endorsing(self.id()).size() >= view.needed(expect) - 1;
      boolean withdrew = state.endorses() != null && !self.id().equals(state.endorses());
      return withdrew && enough && view.members().isEmpty()
          ? new FormationStep.Found(expect)
          : null;
    }
  },
  /// Endorses the preferred node before that node stands.
  ENDORSES_WHO_DOES_NOT_STAND {
    @Override
    @Nullable FormationStep instead(
        NodeIdentity self, int expect, MembershipState state, FormationView view) {
      if (state.endorses() != null || !view.members().isEmpty()) {
        return null;
      }
      FounderCandidate first = view.undecided();
      boolean enough = view.seen().size() >= view.needed(expect);
      return enough && first != null ? new FormationStep.Endorse(mostEndorsed(view, first)) : null;
    }

    private String mostEndorsed(FormationView view, FounderCandidate first) {
      return view.seen().stream()
          .filter(id -> !view.endorsing(id).isEmpty())
          .max((a, b) -> view.endorsing(a).size() - view.endorsing(b).size())
          .orElse(first.id());
    }
  };

  /// Returns the defective step, or null where the correct rules apply.
  abstract @Nullable FormationStep instead(
      NodeIdentity self, int expect, MembershipState state, FormationView view);

  public FoundingRules founding(NodeIdentity self, int expect) {
    return new FoundingRules(self, expect) {
      @Override
      public FormationStep next(MembershipState state, List<PeerObservation> observations) {
        FormationStep other =
            instead(self, expect, state, new FormationView(self, state, observations));
        return other == null ? super.next(state, observations) : other;
      }
    };
  }

  /// Returns a deterministic ID for the cluster that a node founds, as the model requires.
  static UUID clusterOf(String id) {
    return UUID.nameUUIDFromBytes(id.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }
}
