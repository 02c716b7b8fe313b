package io.scheduleddb.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem.Kind;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink.JoinRequest;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.SimulatedMembers;
import io.scheduleddb.cluster.SimulatedPeers;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class MembershipControllerTest {
  private static final UUID ID = new UUID(1, 1);
  private static final MembershipState MEMBER = MembershipState.NEW.joining(ID).asMember();

  private final SimulatedPeers network = new SimulatedPeers();
  private final SimulatedMembers log = new SimulatedMembers();
  private Instant now = FoundingNodes.NOW;

  private MembershipController controller(String id) {
    SimulatedMembers.Replica replica = log.replica(id);
    return new MembershipController(replica, replica, network, network, ClusterOptions.DEFAULT);
  }

  private static MembershipRequest.Add add(String id) {
    return new MembershipRequest.Add(
        new JoinRequest(
            FoundingNodes.identity(id).peer(), FoundingNodes.CLUSTER, ID, FoundingNodes.GAP));
  }

  private void pass(MembershipController controller, int seconds) {
    for (int i = 0; i < seconds; i++) {
      controller.step(now);
      now = now.plusSeconds(1);
    }
  }

  private ProblemException refused(MembershipController controller, MembershipRequest request) {
    CompletableFuture<Void> done = controller.submit(request);
    controller.step(now);
    CompletionException failure = assertThrows(CompletionException.class, done::join);
    return (ProblemException) failure.getCause();
  }

  private void does(MembershipController controller, MembershipRequest request) {
    CompletableFuture<Void> done = controller.submit(request);
    controller.step(now);
    done.join();
  }

  @Test
  void addsNodesInRequestOrder() {
    log.with(Role.FOLLOWER, "n1");
    MembershipController controller = controller("n1");
    CompletableFuture<Void> second = controller.submit(add("n2~b"));
    CompletableFuture<Void> third = controller.submit(add("n3~c"));
    assertEquals(second, controller.submit(add("n2~b")), "asked twice is done once");
    controller.step(now);
    assertTrue(second.isDone() && third.isDone());
    assertEquals(List.of("add n2~b", "add n3~c"), log.changes);
  }

  @Test
  void rejectsQueuedRequestsWhenNotTheLeader() {
    log.with(Role.FOLLOWER, "n1", "n2");
    assertEquals(Kind.UNAVAILABLE, refused(controller("n2"), add("n3")).problem().kind());
  }

  @Test
  void refusesMoreRequestsThanTheLimit() {
    log.with(Role.FOLLOWER, "n1");
    MembershipController controller = controller("n1");
    for (int i = 0; i < ClusterOptions.DEFAULT.maxRequests(); i++) {
      assertFalse(controller.submit(new MembershipRequest.Remove("x" + i)).isDone());
    }
    assertTrue(controller.submit(new MembershipRequest.Remove("more")).isCompletedExceptionally());
  }

  @Test
  void aWipedNodeReplacesItsOldPeer() {
    log.with(Role.FOLLOWER, "n1", "n2~old", "n3");
    log.silence("n2~old");
    network.add(FoundingNodes.status("n2~new", MEMBER));
    does(controller("n1"), add("n2~new"));
    assertEquals(List.of("add n2~new for n2~old"), log.changes);
  }

  @Test
  void aWipedNodeWaitsUntilItsOldPeerIsUnreachable() {
    log.with(Role.FOLLOWER, "n1", "n2~old", "n3");
    assertEquals(Kind.UNAVAILABLE, refused(controller("n1"), add("n2~new")).problem().kind());
    assertEquals(List.of(), log.changes);
  }

  @Test
  void aSecondNodeWithTheSameNameIsRejected() {
    log.with(Role.FOLLOWER, "n1", "n2~old", "n3");
    log.silence("n2~old");
    network.add(FoundingNodes.status("n2~old", MEMBER));
    ProblemException refusal = refused(controller("n1"), add("n2~new"));
    assertEquals(Kind.CONFLICT, refusal.problem().kind());
    assertTrue(refusal.problem().detail().startsWith("two nodes have NODE_ID \"n2\""));
    assertEquals(Kind.CONFLICT, refused(controller("n1"), add("n1~new")).problem().kind());
  }

  @Test
  void aNodeAtTheAddressOfAnotherMemberIsRefused() {
    log.with(Role.FOLLOWER, "n1", "n2");
    JoinRequest request =
        new JoinRequest(
            new Peer("n9", "n2:7000", "n9:8080"), FoundingNodes.CLUSTER, ID, FoundingNodes.GAP);
    assertEquals(
        Kind.CONFLICT,
        refused(controller("n1"), new MembershipRequest.Add(request)).problem().kind());
  }

  @Test
  void aRemovedPeerIsNotAddedAgain() {
    log.with(Role.FOLLOWER, "n1", "n2~b", "n3");
    MembershipController controller = controller("n1");
    does(controller, new MembershipRequest.Remove("n2"));
    assertEquals(Kind.CONFLICT, refused(controller, add("n2~b")).problem().kind());
    does(controller, add("n2~c"));
    assertEquals(List.of("remove n2~b", "add n2~c"), log.changes);
  }

  @Test
  void rejectsARemovalThatWouldLoseTheMajority() {
    log.with(Role.FOLLOWER, "n1", "n2", "n3");
    log.silence("n3");
    MembershipController controller = controller("n1");
    assertEquals(
        Kind.CONFLICT, refused(controller, new MembershipRequest.Remove("n2")).problem().kind());
    does(controller, new MembershipRequest.Remove("n3"));
    assertEquals(Set.of("n1", "n2"), log.ids());
  }

  @Test
  void aNameThatTwoMembersHaveIsAmbiguous() {
    log.with(Role.FOLLOWER, "n1", "n2~a", "n2~b", "n3");
    ProblemException refusal = refused(controller("n1"), new MembershipRequest.Remove("n2"));
    assertEquals(Kind.CONFLICT, refusal.problem().kind());
    assertTrue(refusal.problem().detail().endsWith("n2~a, n2~b"), refusal.problem().detail());
    assertEquals(
        Kind.NOT_FOUND,
        refused(controller("n1"), new MembershipRequest.Remove("n7")).problem().kind());
    does(controller("n1"), new MembershipRequest.Remove("n2~b"));
  }

  @Test
  void transfersTheLeadership() {
    log.with(Role.FOLLOWER, "n1", "n2~a", "n3");
    does(controller("n1"), new MembershipRequest.Lead("n2"));
    assertEquals(List.of("transfer to n2~a"), log.changes);
  }

  @Test
  void promotesAListenerWhenAVoterIsRemoved() {
    log.with(Role.FOLLOWER, "n1", "n2", "n3", "n4", "n5").with(Role.LISTENER, "n6", "n7");
    log.silence("n6");
    MembershipController controller = controller("n1");
    pass(controller, 5);
    assertEquals(List.of(), log.changes);
    does(controller, new MembershipRequest.Remove("n5"));
    pass(controller, 1);
    assertEquals(List.of("remove n5", "promote n7"), log.changes, "the one that can be reached");
  }

  @Test
  void anUnreachableMemberIsNotRemoved() {
    log.with(Role.FOLLOWER, "n1", "n2", "n3");
    log.silence("n3");
    pass(controller("n1"), 3600);
    assertEquals(List.of(), log.changes);
  }

  @Test
  void removesScaledDownNodesHighestOrdinalFirst() {
    log.with(Role.FOLLOWER, "s-0", "s-1", "s-2", "s-9", "s-10");
    network.gone = Set.of("s-9", "s-10");
    MembershipController controller = controller("s-0");
    pass(controller, 10);
    assertEquals(List.of(), log.changes, "not before it was reported for long enough");
    pass(controller, 1);
    assertEquals(List.of("remove s-10"), log.changes, "one at a time");
    network.gone = Set.of("s-9");
    pass(controller, 1);
    assertEquals(List.of("remove s-10", "remove s-9"), log.changes, "it has waited already");
  }

  @Test
  void anUnstablePlatformReportRemovesNoMember() {
    log.with(Role.FOLLOWER, "s-0", "s-1", "s-2");
    MembershipController controller = controller("s-0");
    for (@Nullable String each : List.of("s-2", "s-1", "s-2", "s-1")) {
      network.gone = Set.of(each);
      pass(controller, 9);
    }
    assertEquals(List.of(), log.changes);
  }

  @Test
  void scalingToZeroRemovesNoMember() {
    log.with(Role.FOLLOWER, "s-0", "s-1", "s-2");
    network.gone = Set.of("s-0", "s-1", "s-2");
    pass(controller("s-0"), 60);
    assertEquals(List.of(), log.changes);
  }

  @Test
  void aRunningVoterIsKeptWhileARemainingVoterIsUnreachable() {
    log.with(Role.FOLLOWER, "s-0", "s-1", "s-2", "s-3", "s-4");
    log.silence("s-1");
    network.gone = Set.of("s-3", "s-4");
    MembershipController controller = controller("s-0");
    pass(controller, 60);
    assertEquals(List.of(), log.changes);
    log.silence("s-4");
    pass(controller, 1);
    assertEquals(List.of("remove s-4"), log.changes, "what is out already is no reserve");
  }

  @Test
  void aScaledDownLeaderIsRemovedByItsSuccessor() {
    log.with(Role.FOLLOWER, "s-2", "s-0", "s-1");
    network.gone = Set.of("s-2");
    pass(controller("s-2"), 12);
    String next = log.changes.getFirst().replace("transfer to ", "");
    pass(controller(next), 12);
    assertEquals(List.of("transfer to " + next, "remove s-2"), log.changes);
  }

  @Test
  void aScaledDownLeaderChoosesASuccessorThatCanTakeOver() {
    log.with(Role.FOLLOWER, "s-2", "s-0", "s-1");
    log.report("s-0", MemberStatus.LOW_DISK);
    network.gone = Set.of("s-2");
    pass(controller("s-2"), 12);
    assertEquals(List.of("transfer to s-1"), log.changes);
  }
}
