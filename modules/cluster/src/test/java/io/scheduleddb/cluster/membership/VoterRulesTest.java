package io.scheduleddb.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.SimulatedMembers;
import io.scheduleddb.cluster.SimulatedPeers;
import io.scheduleddb.cluster.node.ClusterOptions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class VoterRulesTest {
  private static final UUID ID = new UUID(1, 1);

  /// Simulated members, each with a real controller.
  private static final class Cluster {
    final SimulatedPeers network = new SimulatedPeers();
    final SimulatedMembers log = new SimulatedMembers();
    private final Map<String, MembershipController> controllers = new HashMap<>();
    private Instant now = FoundingNodes.NOW;

    Cluster(String... voters) {
      log.with(Role.FOLLOWER, voters);
      List.of(voters).forEach(this::start);
    }

    void start(String id) {
      network.add(
          new PeerStatus(
              FoundingNodes.identity(id).peer(),
              FoundingNodes.CLUSTER,
              ID,
              FoundingNodes.GAP,
              PeerStatus.Stage.MEMBER,
              null,
              null,
              Set.of(),
              now,
              LogFormat.NEWEST,
              Set.of()));
    }

    MembershipController leader() {
      String id =
          log.ids().stream().filter(it -> log.replica(it).view().leads()).findAny().orElseThrow();
      SimulatedMembers.Replica replica = log.replica(id);
      return controllers.computeIfAbsent(
          id,
          _ ->
              new MembershipController(replica, replica, network, network, ClusterOptions.DEFAULT));
    }

    boolean join(String id) {
      start(id);
      var request =
          new JoinRequest(
              FoundingNodes.identity(id).peer(), FoundingNodes.CLUSTER, ID, FoundingNodes.GAP);
      var done = leader().submit(new MembershipRequest.Add(request));
      leader().step(now);
      return !done.isCompletedExceptionally();
    }

    void pass(int seconds) {
      for (int i = 0; i < seconds; i++) {
        int before = log.voters().size();
        leader().step(now);
        now = now.plusSeconds(1);
        int after = log.voters().size();
        assertTrue(after <= 5 && (after >= Math.min(before, 3) || !network.gone.isEmpty()));
      }
    }

    /// Returns the voters once the changes have stopped.
    List<String> settle() {
      pass(30);
      List<String> changes = List.copyOf(log.changes);
      pass(3);
      assertEquals(changes, log.changes);
      return log.voters();
    }
  }

  @Test
  void aFourthNodeListensUntilThereIsAFifth() {
    Cluster cluster = new Cluster("east", "north", "west");
    cluster.join("east2");
    assertEquals(List.of("east", "north", "west"), cluster.settle());
    cluster.join("north2");
    assertEquals(5, cluster.log.voters().size());
    assertEquals(List.of("add east2", "add north2", "promote east2"), cluster.log.changes);
  }

  @Test
  void aFifthNodeListensWhileTheFourthIsUnreachable() {
    Cluster cluster = new Cluster("a", "b", "c");
    cluster.join("d");
    cluster.log.silence("d");
    cluster.join("e");
    assertEquals(List.of("a", "b", "c"), cluster.settle());
    cluster.log.reconnect("d");
    assertEquals(5, cluster.settle().size());
  }

  @Test
  void anUnreachableVoterKeepsItsVoteUntilItIsRemoved() {
    Cluster cluster = new Cluster("a", "b", "c");
    cluster.log.silence("c");
    cluster.join("d");
    assertEquals(List.of("a", "b", "c"), cluster.settle());
    cluster.leader().perform(new MembershipRequest.Remove("c"));
    assertEquals(List.of("a", "b", "d"), cluster.settle());
  }

  @Test
  void aNodeThatLostItsDiskKeepsItsRole() {
    Cluster cluster = new Cluster("a", "b", "c");
    cluster.join("d");
    for (String node : List.of("c", "d")) {
      cluster.log.silence(node);
      cluster.join(node + "~new");
      assertEquals(List.of("a", "b", "c~new"), cluster.log.voters());
    }
  }

  @Test
  void noVoterIsDemotedWhileAnotherIsUnreachable() {
    Cluster cluster = new Cluster("a", "b", "c", "d");
    cluster.log.silence("b");
    assertEquals(4, cluster.settle().size());
    cluster.log.reconnect("b");
    assertEquals(List.of("a", "b", "c"), cluster.settle());
  }

  @Test
  void aSurplusLeaderIsDemotedByItsSuccessor() {
    Cluster cluster = new Cluster("d", "a", "b", "c");
    cluster.settle();
    assertEquals(List.of("transfer to a", "demote d"), cluster.log.changes);
  }

  @Test
  void aSurplusLeaderChoosesASuccessorThatCanTakeOver() {
    Cluster cluster = new Cluster("d", "a", "b", "c");
    cluster.log.report("a", MemberStatus.LOW_DISK);
    cluster.settle();
    assertEquals(List.of("transfer to b", "demote d"), cluster.log.changes);
  }

  @Test
  void aListenerIsPromotedBeforeAWorkingVoterIsRemoved() {
    Cluster cluster = new Cluster("a", "b", "c");
    cluster.join("d");
    cluster.leader().perform(new MembershipRequest.Remove("c"));
    assertEquals(List.of("add d", "promote d", "remove c"), cluster.log.changes);
  }

  @Test
  void aScaleDownCanLeaveOnlyAFormerListener() {
    Cluster cluster = new Cluster("s-1", "s-2", "s-3");
    cluster.join("s-0");
    cluster.network.gone = Set.of("s-1", "s-2", "s-3");
    assertEquals(List.of("s-0"), cluster.settle());
  }

  @Test
  void aPodWaitsOnlyAMinuteForALowerOne() {
    Cluster cluster = new Cluster("s-0", "s-1");
    for (int second = 0; second < 60; second++) {
      assertFalse(cluster.join("s-3"));
      cluster.pass(1);
    }
    assertTrue(cluster.join("s-3"));
  }

  /// Pod `n` is in zone `n % 3`, and pods join in any order.
  @Test
  void anyZoneCanFailAfterAnySequenceOfReplicaCounts() {
    for (int seed = 0; seed < 50; seed++) {
      Random random = new Random(seed);
      Cluster cluster = new Cluster("s-0~first");
      for (int round = 0; round < 8; round++) {
        int replicas = random.nextInt(1, 8);
        List<Integer> added =
            new ArrayList<>(IntStream.range(cluster.log.ids().size(), replicas).boxed().toList());
        Collections.shuffle(added, random);
        cluster.network.gone =
            Set.copyOf(
                IntStream.range(replicas, cluster.log.ids().size())
                    .mapToObj(n -> "s-" + n)
                    .toList());
        while (!added.isEmpty()) {
          int pod = added.removeFirst();
          if (!cluster.join("s-" + pod + "~" + round)) {
            added.add(pod);
          }
          cluster.pass(random.nextInt(3));
        }
        List<String> voters = cluster.settle();
        String context = "seed " + seed + ": " + cluster.log.changes;
        assertEquals(replicas, cluster.log.ids().size(), context);
        assertEquals(List.of(1, 2, 3, 3, 5, 5, 5).get(replicas - 1), voters.size(), context);
        for (int zone : List.of(0, 1, 2)) {
          long left = voters.stream().filter(id -> (id.charAt(2) - '0') % 3 != zone).count();
          assertTrue(replicas < 3 || left > voters.size() / 2, context);
        }
        String next = voters.get(random.nextInt(voters.size()));
        cluster.leader().perform(new MembershipRequest.Lead(next));
      }
    }
  }
}
