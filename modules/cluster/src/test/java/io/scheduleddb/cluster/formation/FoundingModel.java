package io.scheduleddb.cluster.formation;

import static java.util.stream.Collectors.toCollection;

import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;

/// Explores every state that a few nodes can reach. From each state, every node takes every step
/// that it could take after seeing any subset of the others, each in its current or any earlier
/// state.
///
/// This covers lost, delayed and reordered responses, all partitions, late nodes and partial
/// discovery. It also covers crashes, because a node has only durable state: a crash before a write
/// is a step not taken.
final class FoundingModel {
  /// One state: the sequence of values that each node has stored.
  record State(List<List<MembershipState>> histories) {
    MembershipState now(int node) {
      return histories.get(node).getLast();
    }

    State with(int node, MembershipState standing) {
      List<List<MembershipState>> changed = new ArrayList<>(histories);
      List<MembershipState> history = new ArrayList<>(histories.get(node));
      history.add(standing);
      changed.set(node, List.copyOf(history));
      return new State(List.copyOf(changed));
    }

    Set<UUID> founded() {
      return histories.stream()
          .map(List::getLast)
          .filter(MembershipState::founder)
          .map(MembershipState::cluster)
          .filter(Objects::nonNull)
          .collect(toCollection(TreeSet::new));
    }
  }

  private final List<String> ids;
  private final List<FoundingRules> rules;
  private final Set<State> seen = new HashSet<>();
  private final Deque<State> open = new ArrayDeque<>();

  FoundingModel(
      List<String> ids, int expect, BiFunction<NodeIdentity, Integer, FoundingRules> rules) {
    this.ids = ids;
    this.rules = ids.stream().map(id -> rules.apply(FoundingNodes.identity(id), expect)).toList();
  }

  /// Returns all reachable states, after checking that each has at most one cluster.
  Set<State> explore() {
    visit(new State(ids.stream().map(id -> List.of(MembershipState.NEW)).toList()));
    while (!open.isEmpty()) {
      State state = open.remove();
      for (int node = 0; node < ids.size(); node++) {
        if (state.now(node).cluster() == null) {
          look(state, node, 0, new ArrayList<>());
        }
      }
    }
    return seen;
  }

  private void visit(State state) {
    if (seen.add(state)) {
      if (state.founded().size() > 1) {
        throw new AssertionError("two clusters: " + state);
      }
      open.add(state);
    }
  }

  /// Lets `node` act on every possible view of the nodes from index `other` on.
  private void look(State state, int node, int other, List<PeerObservation> observations) {
    if (other == ids.size()) {
      visit(act(state, node, observations));
      return;
    }
    look(state, node, other + 1, observations);
    if (other != node) {
      for (MembershipState then : state.histories().get(other)) {
        observations.add(FoundingNodes.respond(ids.get(other), then));
        look(state, node, other + 1, observations);
        observations.removeLast();
      }
    }
  }

  private State act(State state, int node, List<PeerObservation> observations) {
    MembershipState standing = state.now(node);
    return switch (rules.get(node).next(standing, observations)) {
      case FormationStep.Wait wait -> state;
      case FormationStep.Endorse endorse -> state.with(node, standing.endorsing(endorse.id()));
      case FormationStep.Found found ->
          state.with(node, standing.founding(BrokenRules.clusterOf(ids.get(node)), found.nodes()));
      case FormationStep.Join join -> state.with(node, standing.joining(join.cluster()));
    };
  }

  /// Returns the state that results when all nodes see each other's current state until nothing
  /// changes.
  State settle(State state) {
    State before;
    State after = state;
    do {
      before = after;
      for (int node = 0; node < ids.size(); node++) {
        if (after.now(node).cluster() == null) {
          after = act(after, node, present(after, node));
        }
      }
    } while (!after.equals(before));
    return after;
  }

  private List<PeerObservation> present(State state, int node) {
    List<PeerObservation> observations = new ArrayList<>();
    for (int other = 0; other < ids.size(); other++) {
      if (other != node) {
        observations.add(FoundingNodes.respond(ids.get(other), state.now(other)));
      }
    }
    return observations;
  }
}
