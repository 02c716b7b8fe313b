package io.scheduleddb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.cluster.PeerStatus.Stage;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.membership.ClusterJoiner;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.NodeIdentity;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

@Timeout(30)
class MemberClusterServiceTest {
  private static final UUID ID = new UUID(1, 1);
  private static final MembershipState JOINING = MembershipState.NEW.joining(ID);

  private final SimulatedPeers network = new SimulatedPeers();
  private final SimulatedMembers log = new SimulatedMembers();
  private final List<MemberClusterService> services = new ArrayList<>();

  @AfterEach
  void stop() {
    services.forEach(MemberClusterService::close);
  }

  private MemberClusterService service(String id, MembershipState state) {
    MemberClusterService service =
        new MemberClusterService(
            FoundingNodes.identity(id),
            new MemoryStore(state),
            FoundingNodes.OPTIONS,
            InstantSource.fixed(FoundingNodes.NOW),
            new SimulatedPeers(),
            network,
            FoundingNodes.NO_FAILURE);
    services.add(service);
    network.add(FoundingNodes.address(id), service);
    return service;
  }

  private MemberClusterService running(String id) {
    MemberClusterService service = service(id, JOINING.asMember());
    run(service, log.replica(id));
    return service;
  }

  private static void run(MemberClusterService service, SimulatedMembers.Replica replica) {
    service.run(replica, replica, null, () -> {});
  }

  private static JoinRequest request(String id) {
    return new JoinRequest(
        FoundingNodes.identity(id).peer(), FoundingNodes.CLUSTER, ID, FoundingNodes.GAP);
  }

  private static ProblemException refused(Kind kind, Executable what) {
    ProblemException refusal = assertThrows(ProblemException.class, what);
    assertEquals(kind, refusal.problem().kind(), refusal.getMessage());
    return refusal;
  }

  private static void refused(Kind kind, Executable what, String why) {
    String detail = refused(kind, what).problem().detail();
    assertTrue(detail.contains(why), detail);
  }

  @Test
  void reportsItsIdentityBeforeThereIsACluster() {
    MemberClusterService service = service("n1~a", MembershipState.NEW.endorsing("n2~b"));
    PeerStatus self = service.self();
    assertEquals(Stage.FORMING, self.stage());
    assertEquals("n2~b", self.endorses());
    assertNull(self.cluster());
    assertEquals(Set.of(), self.members());
    assertNotNull(service.waitingFor());
    refused(Kind.UNAVAILABLE, () -> service.join(request("n2~b")));
  }

  @Test
  void reportsTheMembers() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    PeerStatus leader = running("n1~a").self();
    PeerStatus follower = running("n2~b").self();
    assertEquals(Set.of("n1~a", "n2~b"), leader.members());
    assertEquals("n1:8080", leader.leader());
    assertEquals("n1:8080", follower.leader());
    assertEquals(Stage.MEMBER, follower.stage());
  }

  @Test
  void aLeaderReportsItsNewAddress() {
    log.with(Role.FOLLOWER, "n1~a");
    NodeIdentity moved =
        new NodeIdentity(
            new Peer("n1~a", "n1:7000", "n1:9090"), FoundingNodes.CLUSTER, FoundingNodes.GAP);
    MemberClusterService service =
        new MemberClusterService(
            moved,
            new MemoryStore(JOINING.asMember()),
            FoundingNodes.OPTIONS,
            InstantSource.fixed(FoundingNodes.NOW),
            new SimulatedPeers(),
            network,
            FoundingNodes.NO_FAILURE);
    services.add(service);
    run(service, log.deaf().replica("n1~a"));
    assertEquals("n1:9090", service.self().leader(), "before the log has learned it");
  }

  @Test
  void doesNotRetryWhenClosedOrInterrupted() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    MemberClusterService follower = running("n2~b");
    Thread.currentThread().interrupt();
    refused(Kind.UNAVAILABLE, () -> follower.remove("n1"), "shutting down");
    assertTrue(Thread.interrupted());
    refused(Kind.UNAVAILABLE, () -> follower.remove("n1"), "n1");
    follower.close();
    refused(Kind.UNAVAILABLE, () -> follower.remove("n1"), "shutting down");
  }

  @Test
  void reportsItsRemoval() {
    MemberClusterService service = service("n1~a", JOINING.asMember().asRemoved());
    assertEquals(Stage.REMOVED, service.self().stage());
    assertEquals(ClusterJoiner.REMOVED, service.waitingFor(), "also when its log isn't started");
    run(service, log.replica("n1~a"));
    refused(Kind.UNAVAILABLE, () -> service.remove("n2"));
  }

  @Test
  void theLeaderExecutesRequests() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    MemberClusterService leader = running("n1~a");
    leader.join(request("n3~c"));
    leader.remove("n2");
    leader.lead("n3~c");
    assertEquals(Set.of("n1~a", "n3~c"), log.ids());
    assertTrue(log.changes.contains("transfer to n3~c"));
  }

  @Test
  void followersForwardRequestsToTheLeader() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    running("n1~a");
    MemberClusterService follower = running("n2~b");
    follower.join(request("n3~c"));
    assertEquals(Set.of("n1~a", "n2~b", "n3~c"), log.ids());
    follower.remove("n3");
    assertEquals(Set.of("n1~a", "n2~b"), log.ids());
    follower.lead(null);
    assertTrue(log.changes.contains("transfer to null"));
    refused(Kind.UNAVAILABLE, () -> follower.remove("n3"));
  }

  @Test
  void followersPropagateTheLeadersRejection() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    running("n1~a");
    MemberClusterService follower = running("n2~b");
    refused(Kind.NOT_FOUND, () -> follower.remove("n7"));
    network.cut("n1:8080");
    refused(Kind.UNAVAILABLE, () -> follower.remove("n1"));
  }

  @Test
  @Tag("extended")
  void aRequestIsNotForwardedInALoop() {
    log.with(Role.FOLLOWER, "n1~a", "n2~b");
    SimulatedMembers other = new SimulatedMembers().with(Role.FOLLOWER, "n2~b", "n1~a");
    MemberClusterService one = service("n1~a", JOINING.asMember());
    run(one, other.replica("n1~a"));
    run(service("n2~b", JOINING.asMember()), log.replica("n2~b"));
    ProblemException refusal = refused(Kind.UNAVAILABLE, () -> one.remove("n2"));
    assertTrue(refusal.problem().detail().contains("already"), refusal.problem().detail());
    refused(Kind.UNAVAILABLE, () -> one.remove("n2"));
  }

  @Test
  void rejectsAJoinRequestForAnotherCluster() {
    log.with(Role.FOLLOWER, "n1~a");
    MemberClusterService leader = running("n1~a");
    JoinRequest fine = request("n2~b");
    refused(
        Kind.CONFLICT,
        () -> leader.join(new JoinRequest(fine.peer(), "prod", ID, FoundingNodes.GAP)));
    refused(
        Kind.CONFLICT,
        () ->
            leader.join(
                new JoinRequest(
                    fine.peer(), FoundingNodes.CLUSTER, new UUID(2, 2), FoundingNodes.GAP)));
    ProblemException gap =
        refused(
            Kind.CONFLICT,
            () ->
                leader.join(
                    new JoinRequest(
                        fine.peer(), FoundingNodes.CLUSTER, ID, Duration.ofSeconds(1))));
    assertEquals("n2~b has SLOT_GAP \"PT1S\", but this node has \"PT10S\"", gap.problem().detail());
  }

  @Test
  void aLoneFounderRejectsWritesUnlessOneNodeIsExpected() {
    assertNull(service("n1~a", MembershipState.NEW.founding(ID, 1)).notReadyReason());
    assertEquals(
        "the cluster was founded for 3 nodes and has only one voter so far",
        service("n1~a", MembershipState.NEW.founding(ID, 3)).notReadyReason());
    assertNull(service("n1~a", MembershipState.NEW.founding(ID, 3).accompanied()).notReadyReason());
  }
}
