package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.cluster.node.NodeIdentity;
import io.scheduleddb.cluster.node.OutdatedMemberException;
import io.scheduleddb.cluster.node.SettingConflictException;
import io.scheduleddb.cluster.peer.PeerScanner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class ClusterFormationTest {
  private static final UUID ID = new UUID(1, 1);

  private final SimulatedPeers network = new SimulatedPeers();

  private static MembershipState member(UUID cluster) {
    return MembershipState.NEW.joining(cluster).asMember();
  }

  private ClusterFormation formation(String id, int expect, MembershipStateStore store) {
    return new ClusterFormation(
        FoundingNodes.identity(id), expect, store, network, network, ClusterOptions.DEFAULT);
  }

  /// Starts a node that reports its status and takes part in the formation.
  private ClusterFormation start(String id, int expect, MembershipStateStore store) {
    ClusterFormation formation = formation(id, expect, store);
    MemberClusterService service =
        new MemberClusterService(
            FoundingNodes.identity(id),
            store,
            ClusterOptions.DEFAULT,
            InstantSource.system(),
            network,
            network,
            FoundingNodes.NO_FAILURE);
    service.forming(formation);
    network.add(FoundingNodes.address(id), service);
    return formation;
  }

  /// Runs one scan and returns what the node is waiting for.
  private String waitingFor(String id, int expect) throws InterruptedException {
    ClusterFormation formation = formation(id, expect, new MemoryStore(MembershipState.NEW));
    assertNull(
        formation.decide(new PeerScanner(network, ClusterOptions.DEFAULT).scan(network.peers())));
    return formation.waitingFor();
  }

  @Test
  void aSingleNodeFoundsAClusterInItsFirstScan() throws InterruptedException {
    MemoryStore store = new MemoryStore(MembershipState.NEW);
    ClusterFormation formation = formation("n1~a", 1, store);
    assertInstanceOf(ClusterFormation.Decision.Found.class, formation.decide(List.of()));
    assertEquals(1, store.standing().awaited());
  }

  @Test
  void threeNodesFormOneCluster() throws Exception {
    List<Callable<ClusterFormation.Decision>> runs = new ArrayList<>();
    for (String id : List.of("n3~c", "n1~a", "n2~b")) {
      runs.add(start(id, 3, new MemoryStore(MembershipState.NEW))::run);
    }
    List<ClusterFormation.Decision> decisions = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<ClusterFormation.Decision> each : threads.invokeAll(runs)) {
        decisions.add(each.get());
      }
    }
    assertEquals(1, decisions.stream().map(ClusterFormation.Decision::cluster).distinct().count());
    assertInstanceOf(
        ClusterFormation.Decision.Found.class, decisions.get(1), "the first by name founds");
  }

  /// Returns the status of a node with different settings.
  private static PeerStatus other(String id, String cluster, Duration gap, MembershipState state) {
    NodeIdentity identity = new NodeIdentity(FoundingNodes.identity(id).peer(), cluster, gap);
    return FoundingNodes.status(identity, state, null, Set.of());
  }

  @Test
  void anExistingClusterWinsOverFounding() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", member(ID)));
    MemoryStore store = new MemoryStore(MembershipState.NEW.endorsing("n1~a"));
    assertEquals(
        new ClusterFormation.Decision.Join(ID, "n2:8080"), formation("n1~a", 1, store).run());
    assertEquals(ID, store.standing().cluster());
  }

  @Test
  void aClusterWithADifferentSlotGapFailsTheStartup() {
    network.add(other("n2~b", FoundingNodes.CLUSTER, Duration.ofSeconds(30), member(ID)));
    ClusterFormation formation = formation("n1~a", 1, new MemoryStore(MembershipState.NEW));
    SettingConflictException conflict =
        assertThrows(SettingConflictException.class, formation::run);
    assertEquals(
        "SLOT_GAP: \"PT10S\" conflicts with cluster \"test\", whose member n2:8080 has \"PT30S\"",
        conflict.getMessage());
  }

  @Test
  void aNodeDoesNotJoinAClusterWithAMemberBeforeRelease15() {
    network.add(FoundingNodes.status("n2~b", member(ID)));
    network.add(ofRelease14("n3~c", member(ID)));
    MemoryStore store = new MemoryStore(MembershipState.NEW);
    String message =
        assertThrows(OutdatedMemberException.class, formation("n1~a", 1, store)::run).getMessage();
    assertTrue(String.valueOf(message).startsWith("member n3 runs a release before 1.5"), message);
    assertEquals(MembershipState.NEW, store.standing());
  }

  @Test
  void onlyARespondingMemberBeforeRelease15PreventsAMigration() throws InterruptedException {
    OutdatedMemberSearch search = new OutdatedMemberSearch(ID, network, ClusterOptions.DEFAULT);
    List<String> addresses = List.of("n2:8080", "n3:8080", "n4:8080", "n5:8080");
    network.add(FoundingNodes.status("n2~b", member(ID)));
    network.add(ofRelease14("n3~c", member(new UUID(2, 2))));
    network.add(ofRelease14("n4~d", member(ID).asRemoved()));
    search.requireNone(addresses);

    network.add(ofRelease14("n5~e", member(ID)));
    assertThrows(OutdatedMemberException.class, () -> search.requireNone(addresses));
  }

  private static PeerStatus ofRelease14(String id, MembershipState state) {
    PeerStatus status = FoundingNodes.status(id, state);
    return new PeerStatus(
        status.peer(),
        status.clusterName(),
        status.cluster(),
        status.slotGap(),
        status.stage(),
        null,
        null,
        Set.of(),
        status.time(),
        LogFormat.VERSION_1_4,
        Set.of());
  }

  @Test
  void joinsNeitherOfTwoClustersWithTheSameName() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", member(ID)));
    network.add(FoundingNodes.status("n3~c", member(new UUID(2, 2))));
    assertEquals(
        "two clusters are named \"test\", and this node cannot determine which to join: n2:8080 is in "
            + ID
            + ", n3:8080 is in "
            + new UUID(2, 2),
        waitingFor("n1~a", 1));
  }

  @Test
  void foundsNoClusterWhileRemovedNodesOfAnExistingOneRespond() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", member(ID).asRemoved()));
    assertEquals(
        "a cluster with this name already exists, but only removed nodes respond:"
            + " n2 at n2:8080; no new cluster is founded while they are running",
        waitingFor("n1~a", 1));
  }

  @Test
  void reportsFoundAndUnresponsiveNodes() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", MembershipState.NEW));
    network.add(FoundingNodes.status("n3~c", MembershipState.NEW));
    network.cut("n3:8080");
    assertEquals(
        "3 nodes are required to found a cluster; found: n1, n2;"
            + " not responding: n3:8080 (connection refused)",
        waitingFor("n1~a", 3));
  }

  @Test
  void reportsWhichSettingsDiffer() throws InterruptedException {
    network.add(other("n2~b", "prod", FoundingNodes.GAP, MembershipState.NEW));
    network.add(other("n3~c", FoundingNodes.CLUSTER, Duration.ofMinutes(1), MembershipState.NEW));
    assertEquals(
        "3 nodes are required to found a cluster; found: n1;"
            + " SLOT_GAP is PT10S here, but PT1M at n3:8080;"
            + " CLUSTER_NAME is \"test\" here, but \"prod\" at n2:8080",
        waitingFor("n1~a", 3));
  }

  @Test
  void aNodeThatLostItsDiskDoesNotCountTwice() throws InterruptedException {
    network.add(FoundingNodes.status("n2~b", MembershipState.NEW));
    network.add(
        "10.0.0.2:8080", new StubClusterService(FoundingNodes.status("n2~x", MembershipState.NEW)));
    assertEquals(
        "3 nodes are required to found a cluster; found: n1, n2;"
            + " two nodes have NODE_ID n2: n2~b, n2~x",
        waitingFor("n1~a", 3));
  }

  @Test
  void explainsHowToRecoverFromALostFounder() throws InterruptedException {
    ClusterFormation formation =
        formation("n2~b", 3, new MemoryStore(MembershipState.NEW.endorsing("n1~a")));
    formation.decide(List.of(FoundingNodes.respond("n1~new", MembershipState.NEW)));
    assertEquals(
        "this node has endorsed n1 and is waiting for it to found the cluster; peer n1~a is not"
            + " responding. If its data is permanently lost and no other node has joined it,"
            + " stop n1, n2 and empty only their data directories, which contain no jobs",
        formation.waitingFor());
  }

  @Test
  void canBeInterruptedAndRestarted() {
    ClusterFormation formation = formation("n1~a", 3, new MemoryStore(MembershipState.NEW));
    assertTimeoutPreemptively(
        Duration.ofSeconds(25),
        () -> {
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<ClusterFormation.Decision> run = threads.submit(formation::run);
            run.cancel(true);
            assertThrows(CancellationException.class, run::get);
          }
        });
  }
}
