package io.scheduleddb.cluster;

import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.cluster.formation.FoundingRules;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.peer.PeerObservation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Simulates a random cluster formation. Nodes start late, see only some peers, receive stale
/// reports, crash before or after a write, restart, and lose their disks.
final class FoundingSimulation {
  /// The parameters that are generated from the seed before the simulation starts.
  ///
  /// @param nodes the total number of nodes
  /// @param expect `BOOTSTRAP_EXPECT`
  /// @param whole whether discovery always returns all nodes; if not, `expect` alone must ensure
  ///   that any two groups overlap
  /// @param wipes the maximum number of lost disks; each adds a peer to the total
  record Plan(int nodes, int expect, boolean whole, int wipes) {
    static Plan draw(SplittableRandom random) {
      int nodes = random.nextInt(2, 8);
      if (random.nextInt(3) == 0) {
        return new Plan(nodes, random.nextInt(1, nodes + 1), true, 0);
      }
      int wipes = random.nextInt(3) == 0 ? random.nextInt(0, nodes - 1) : 0;
      int least = (nodes + wipes) / 2 + 1;
      int expect = random.nextBoolean() ? least : random.nextInt(least, nodes + 1);
      return new Plan(nodes, expect, false, wipes);
    }
  }

  /// Simulates a crash in the middle of a step.
  private static final class Crash extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private final SplittableRandom random;
  private final Plan plan;
  private final BiFunction<NodeIdentity, Integer, FoundingRules> rules;
  private final List<Node> nodes = new ArrayList<>();
  private final Set<UUID> founded = new HashSet<>();
  private final double loss;
  private final double freshness;
  private final int[][] heard;
  private boolean[][] deaf;
  private boolean calm;
  private int wiped;

  FoundingSimulation(long seed, BiFunction<NodeIdentity, Integer, FoundingRules> rules) {
    random = new SplittableRandom(seed);
    plan = Plan.draw(random);
    loss = random.nextDouble(0, 0.6);
    freshness = random.nextDouble(0.02, 1);
    heard = new int[plan.nodes()][plan.nodes()];
    this.rules = rules;
    for (int i = 0; i < plan.nodes(); i++) {
      nodes.add(new Node(i));
    }
    deaf = new boolean[plan.nodes()][plan.nodes()];
    drawPartition();
  }

  Plan plan() {
    return plan;
  }

  /// Runs random steps, and fails if two clusters are founded.
  void run(int steps) {
    for (int i = 0; i < steps; i++) {
      Node node = nodes.get(random.nextInt(nodes.size()));
      switch (random.nextInt(40)) {
        case 0 -> drawPartition();
        case 1 -> node.up = false;
        case 2 -> node.wipe();
        case 3, 4, 5, 6 -> node.up = true;
        default -> node.act();
      }
    }
  }

  /// Runs all nodes with complete, current information for as many scans as convergence can take.
  void settle() {
    calm = true;
    deaf = new boolean[plan.nodes()][plan.nodes()];
    for (int look = 0; look < 3 * nodes.size() + 3; look++) {
      for (Node node : nodes) {
        node.up = true;
        node.act();
      }
    }
  }

  /// Returns whether all nodes belong to the same, single cluster.
  boolean settled() {
    return founded.size() == 1
        && nodes.stream().allMatch(node -> founded.contains(node.standing().cluster()));
  }

  /// Returns whether a node is waiting for a founder that lost its disk. By design, it waits
  /// forever.
  boolean stuck() {
    return nodes.stream()
        .map(node -> node.standing().endorses())
        .anyMatch(id -> id != null && nodes.stream().noneMatch(node -> node.id.equals(id)));
  }

  /// Generates a network partition, which is usually symmetric.
  private void drawPartition() {
    double share = random.nextInt(4) * 0.25;
    boolean bothWays = random.nextInt(3) > 0;
    for (int i = 0; i < deaf.length; i++) {
      for (int j = 0; j < deaf.length; j++) {
        deaf[i][j] = bothWays && j < i ? deaf[j][i] : random.nextDouble() < share;
      }
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(plan.toString());
    nodes.forEach(n -> text.append('\n').append(n.id).append(": ").append(n.state));
    return text.toString();
  }

  /// One node. Its history contains every status that it has reported, under any peer ID.
  private final class Node implements MembershipStateStore {
    private final int number;
    private final List<PeerStatus> history = new ArrayList<>();
    private String id;
    private MembershipState state = MembershipState.NEW;
    private ClusterFormation formation;
    private boolean up;

    Node(int number) {
      this.number = number;
      this.id = "n" + (number + 1) + "~0";
      this.formation = begin();
      keep(MembershipState.NEW);
    }

    private ClusterFormation begin() {
      FoundingRules founding = rules.apply(FoundingNodes.identity(id), plan.expect());
      return new ClusterFormation(founding, this, NOBODY, NOBODY, ClusterOptions.DEFAULT);
    }

    private void keep(MembershipState next) {
      state = next;
      history.add(FoundingNodes.status(id, next));
      if (next.founder() && next.cluster() != null) {
        founded.add(next.cluster());
        if (founded.size() > 1) {
          throw new AssertionError("two clusters");
        }
      }
    }

    void act() {
      if (!up || state.cluster() != null) {
        return;
      }
      try {
        formation.decide(look());
      } catch (Crash crash) {
        up = false;
      }
    }

    private List<PeerObservation> look() {
      List<PeerObservation> observations = new ArrayList<>();
      for (Node other : nodes) {
        if (!plan.whole() && !calm && random.nextInt(5) == 0) {
          continue;
        }
        PeerObservation observation = other == this ? null : ask(other);
        if (observation != null) {
          observations.add(observation);
        }
      }
      return observations;
    }

    private @Nullable PeerObservation ask(Node other) {
      String address = FoundingNodes.address(other.id);
      boolean lost = !calm && random.nextDouble() < loss;
      if (deaf[number][other.number] || lost || !other.up && (calm || random.nextBoolean())) {
        return new PeerObservation.Silence(address, "lost");
      }
      return new PeerObservation.Response(address, other.history.get(hear(other)));
    }

    /// Chooses which status in the other node's history this node receives. It is usually no older
    /// than the previous one, and over a slow link often the same.
    private int hear(Node other) {
      int last = other.history.size() - 1;
      if (calm || random.nextDouble() < freshness) {
        heard[number][other.number] = calm ? last : random.nextInt(last + 1);
      }
      return heard[number][other.number];
    }

    void wipe() {
      if (wiped < plan.wipes()) {
        wiped++;
        id = "n" + (number + 1) + "~" + wiped;
        formation = begin();
        keep(MembershipState.NEW);
      }
    }

    @Override
    public MembershipState standing() {
      return state;
    }

    @Override
    public void update(UnaryOperator<MembershipState> change) {
      if (!calm && random.nextInt(10) == 0) {
        throw new Crash();
      }
      keep(change.apply(state));
      if (!calm && random.nextInt(10) == 0) {
        throw new Crash();
      }
    }
  }

  /// Never queried, because the simulation supplies the observations itself.
  private static final SimulatedPeers NOBODY = new SimulatedPeers();
}
