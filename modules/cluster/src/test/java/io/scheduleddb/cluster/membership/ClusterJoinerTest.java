package io.scheduleddb.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.MemberClusterService;
import io.scheduleddb.cluster.MemoryStore;
import io.scheduleddb.cluster.SimulatedMembers;
import io.scheduleddb.cluster.SimulatedPeers;
import io.scheduleddb.cluster.StubClusterService;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.peer.ClusterSearch;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ClusterJoinerTest {
  private static final UUID ID = new UUID(1, 1);
  private static final MembershipState JOINING = MembershipState.NEW.joining(ID);

  private final SimulatedPeers network = new SimulatedPeers();
  private final SimulatedMembers log = new SimulatedMembers();
  private final AtomicInteger removals = new AtomicInteger();
  private Instant now = FoundingNodes.NOW;

  private ClusterJoiner joining(String id, MembershipStateStore store) {
    SimulatedMembers.Replica replica = log.replica(id);
    ClusterOptions options = ClusterOptions.DEFAULT;
    JoinRequest request = FoundingNodes.identity(id).joining(ID);
    return new ClusterJoiner(
        request,
        store,
        replica,
        new MembershipController(replica, replica, network, network, options),
        network,
        new ClusterSearch(request, network, network, options, null),
        options,
        removals::incrementAndGet);
  }

  /// Starts a member whose thread executes requests.
  private MemberClusterService member(String id) {
    MemberClusterService service =
        new MemberClusterService(
            FoundingNodes.identity(id),
            new MemoryStore(JOINING.asMember()),
            FoundingNodes.OPTIONS,
            InstantSource.system(),
            new SimulatedPeers(),
            network,
            FoundingNodes.NO_FAILURE);
    SimulatedMembers.Replica replica = log.replica(id);
    service.run(replica, replica, null, () -> {});
    network.add(FoundingNodes.address(id), service);
    return service;
  }

  /// Returns the status of a node that claims to be the leader.
  private static PeerStatus leader(String id, Set<String> members) {
    return FoundingNodes.status(
        FoundingNodes.identity(id),
        JOINING.asMember(),
        FoundingNodes.address(id),
        new TreeSet<>(members));
  }

  private void pass(ClusterJoiner joining, int seconds) throws InterruptedException {
    for (int i = 0; i < seconds; i++) {
      joining.step(now);
      now = now.plusSeconds(1);
    }
  }

  private void waits(ClusterJoiner joining, @Nullable String why) {
    assertEquals(why, joining.waitingFor());
  }

  @Test
  void retriesUntilItIsAMember() throws InterruptedException {
    MemoryStore store = new MemoryStore(JOINING);
    ClusterJoiner joining = joining("n2~b", store);
    joining.step(now);
    waits(joining, "no member of cluster " + ID + " has responded yet");
    log.with(Role.FOLLOWER, "n1~a");
    try (MemberClusterService leader = member("n1~a")) {
      joining.step(now);
      assertTrue(log.changes.contains("add n2~b"), log.changes.toString());
      assertTrue(store.standing().member());
      joining.step(now);
      waits(joining, null);
      assertNull(leader.waitingFor());
    }
  }

  @Test
  void aFollowerForwardsTheRequestToAnUndiscoveredLeader() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    try (MemberClusterService leader = member("n1~a");
        MemberClusterService follower = member("n2~b")) {
      ClusterJoiner joining = joining("n3~c", new MemoryStore(JOINING));
      network.cut("n1:8080");
      joining.step(now);
      assertTrue(joining.waitingFor().startsWith("n2:8080 rejected"), joining.waitingFor());
      network.restore("n1:8080");
      joining.step(now);
      assertTrue(log.ids().contains("n3~c"));
      assertTrue(leader.self().members().equals(follower.self().members()));
    }
  }

  /// Its log is running, but the leader's requests over the peer link are rejected.
  @Test
  void aMemberReportsARejectedToken() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    try (MemberClusterService leader = member("n1~a")) {
      network.distrusts("n1:8080", true);
      ClusterJoiner joining = joining("n2~b", new MemoryStore(JOINING.asMember()));
      pass(joining, 2);
      waits(joining, "n1:8080 rejected the join request: another token");
      network.distrusts("n1:8080", false);
      pass(joining, 2);
      waits(joining, null);
      assertNull(leader.waitingFor());
    }
  }

  @Test
  void reportsThatNoPeerKnowsALeader() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", JOINING));
    network.add(FoundingNodes.status("n3~c", JOINING));
    network.cut("n3:8080");
    ClusterJoiner joining = joining("n1~a", new MemoryStore(JOINING));
    joining.step(now);
    waits(
        joining,
        "nodes (n2:8080) belong to cluster "
            + ID
            + " but know no leader; not responding: n3:8080 (connection refused). Keep every"
            + " data directory: a node that is down or starting may have the last copy. Start the"
            + " missing members, or restore a backup if all their data is permanently lost");
  }

  @Test
  void advisesKeepingAndRecoveringTheSurvivorOfTwoLostDisks() throws InterruptedException {
    network.add(FoundingNodes.status("n2~new", JOINING));
    network.add(
        FoundingNodes.status(
            FoundingNodes.identity("n3~c"),
            JOINING.asMember(),
            null,
            Set.of("n1~a", "n2~b", "n3~c")));
    ClusterJoiner joining = joining("n1~new", new MemoryStore(JOINING));
    joining.step(now);
    String advice = String.valueOf(joining.waitingFor());
    assertTrue(advice.contains("Keep the data of n3, which may be the last copy"), advice);
    assertTrue(advice.contains("`scheduled-db recover`"), advice);
    assertFalse(advice.contains("delete"), advice);
  }

  @Test
  void namesASurvivorThatHasBeenRecovered() throws InterruptedException {
    network.add(
        FoundingNodes.status(
            FoundingNodes.identity("n3~c"),
            MembershipState.alone(new UUID(7, 7)),
            "n3:8080",
            Set.of("n3~c")));
    ClusterJoiner joining = joining("n1~new", new MemoryStore(JOINING));
    joining.step(now);
    String advice = String.valueOf(joining.waitingFor());
    assertTrue(advice.contains("n3 leads cluster"), advice);
    assertTrue(advice.contains("stop n1 and move its data aside"), advice);
  }

  @Test
  void aListenerLearnsOfARemovalThatItMissed() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a").with(Role.LISTENER, "n2~b");
    network.add(leader("n1~a", Set.of("n1~a")));
    ClusterJoiner joining = joining("n2~b", new MemoryStore(JOINING.asMember()));
    for (int second = 0; second < 12; second++) {
      joining.step(now.plusSeconds(second));
    }
    waits(joining, ClusterJoiner.REMOVED);
  }

  @Test
  void announcesItsAddressesOncePerStart() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    network.add(leader("n1~a", Set.of("n1~a", "n2~b")));
    MemoryStore store = new MemoryStore(JOINING.asMember());
    pass(joining("n2~b", store), 5);
    pass(joining("n2~b", store), 5);
    assertEquals(List.of("join n2~b at n1:8080", "join n2~b at n1:8080"), network.asked);
  }

  @Test
  void aFounderIsAMemberAndDetectsASecondVoter() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a");
    MemoryStore store = new MemoryStore(MembershipState.NEW.founding(ID, 3));
    ClusterJoiner joining = joining("n1~a", store);
    joining.step(now);
    assertTrue(store.standing().member());
    assertEquals(3, store.standing().awaited());
    log.with(Role.FOLLOWER, "n2~b");
    joining.step(now);
    assertEquals(0, store.standing().awaited());
    assertTrue(store.standing().founder());
  }

  @Test
  void aMemberConsidersItselfRemovedIfTheLeaderNoLongerListsIt() throws InterruptedException {
    network.add(leader("n1~a", Set.of("n1~a", "n3~c")));
    MemoryStore store = new MemoryStore(JOINING.asMember());
    ClusterJoiner joining = joining("n2~b", store);
    pass(joining, 10);
    assertFalse(store.standing().removed(), "not at once");
    pass(joining, 1);
    assertTrue(store.standing().removed());
    pass(joining, 10);
    assertEquals(1, removals.get());
    assertEquals(List.of(), network.asked, "it doesn't ask to be added again");
    waits(joining, ClusterJoiner.REMOVED);
    ClusterJoiner again = joining("n2~b", store);
    again.step(now);
    waits(again, ClusterJoiner.REMOVED);
  }

  @Test
  void aDisconnectedMemberThatTheLeaderStillListsIsNotRemoved() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    log.silence("n2~b");
    network.add(leader("n1~a", Set.of("n1~a", "n2~b")));
    MemoryStore store = new MemoryStore(JOINING.asMember());
    pass(joining("n2~b", store), 60);
    assertFalse(store.standing().removed());
  }

  @Test
  void detectsARemovalThatIsMissingFromItsLog() throws InterruptedException {
    log.with(Role.FOLLOWER, "n1~a", "n2~b", "n3~c");
    log.silence("n2~b");
    network.add(leader("n1~a", Set.of("n1~a", "n3~c")));
    MemoryStore store = new MemoryStore(JOINING.asMember());
    pass(joining("n2~b", store), 11);
    assertTrue(store.standing().removed());
  }

  @Test
  void onlyASingleStableLeaderProvesARemoval() throws InterruptedException {
    MemoryStore store = new MemoryStore(JOINING.asMember());
    ClusterJoiner joining = joining("n2~b", store);
    network.add(leader("n1~a", Set.of("n1~a")));
    network.add(leader("n3~c", Set.of("n3~c")));
    pass(joining, 30);
    assertFalse(store.standing().removed(), "two leaders");
    for (int i = 0; i < 6; i++) {
      network.remove("n3:8080");
      pass(joining, 5);
      network.add(leader("n3~c", Set.of("n3~c")));
      pass(joining, 1);
    }
    assertFalse(store.standing().removed(), "leaders come and go");
    network.remove("n1:8080");
    network.remove("n3:8080");
    network.add(
        FoundingNodes.status(
            FoundingNodes.identity("n4"), JOINING.asMember(), "n1:8080", Set.of("n1~a")));
    pass(joining, 30);
    assertFalse(store.standing().removed(), "a follower");
  }

  @Test
  void aNodeThatNeverWasAMemberWasNotRemoved() throws InterruptedException {
    network.add(
        "n1:8080", new StubClusterService(leader("n1~a", Set.of("n1~a")), "the cluster is full"));
    MemoryStore store = new MemoryStore(JOINING);
    pass(joining("n2~b", store), 30);
    assertFalse(network.asked.isEmpty(), "it asked to be let in");
    assertFalse(store.standing().removed());
  }
}
