package io.scheduleddb.cluster.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.cluster.FoundingNodes;
import io.scheduleddb.cluster.SimulatedMembers;
import io.scheduleddb.cluster.SimulatedPeers;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The pod `s-1` is stopping, and `s-0` is the leader.
@Timeout(30)
@Tag("extended")
class GracefulLeaveTest {
  private static final UUID ID = new UUID(1, 1);
  private static final Duration LONG = Duration.ofSeconds(20);
  private static final Duration QUICK = Duration.ofSeconds(5);
  private static final String HERE = "s-0~a";
  private static final String AWAY = "s-1~b";

  private final SimulatedPeers network = new SimulatedPeers();
  private final SimulatedMembers log = new SimulatedMembers().with(Role.FOLLOWER, HERE, AWAY);
  private final AtomicInteger looks = new AtomicInteger();
  private final AtomicInteger ticks = new AtomicInteger();

  @BeforeEach
  void start() {
    leaderKnows(HERE, AWAY);
    network.before("s-0:8080", looks::incrementAndGet);
  }

  /// Sets the members that the leader reports.
  private void leaderKnows(String... members) {
    MembershipState member = MembershipState.NEW.joining(ID).asMember();
    network.add(
        FoundingNodes.status(
            FoundingNodes.identity(HERE), member, FoundingNodes.address(HERE), Set.of(members)));
  }

  /// Returns whether the node was removed. Each read of its clock advances it by five seconds.
  private boolean leave(String id, Duration timeout) {
    try {
      return new GracefulLeave(
              FoundingNodes.identity(id).joining(ID),
              log.replica(id)::view,
              network,
              network,
              FoundingNodes.OPTIONS,
              this::later)
          .await(timeout);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  private Instant later() {
    return FoundingNodes.NOW.plusSeconds(5L * ticks.getAndIncrement());
  }

  @Test
  void aNodeThatWillReturnStopsImmediately() {
    network.gone = Set.of("s-2");
    assertFalse(assertTimeoutPreemptively(QUICK, () -> leave(AWAY, LONG)));
  }

  @Test
  void aScaledDownNodeWaitsForItsRemoval() {
    network.gone = Set.of("s-1");
    CompletableFuture<Boolean> left = CompletableFuture.supplyAsync(() -> leave(AWAY, LONG));
    Await.SHORT.untilValue("the membership is checked twice", looks::get, it -> it >= 2);
    assertFalse(left.isDone(), "it was a member at the first look");
    leaderKnows(HERE);
    assertTrue(assertTimeoutPreemptively(QUICK, left::join));
    assertEquals(3, ticks.get(), "it got the same response for ten seconds");
  }

  @Test
  void aFailedLookupIsRetried() {
    network.gone = Set.of("s-1");
    network.failingLookups.set(3);
    leaderKnows(HERE);
    assertTrue(leave(AWAY, LONG));
  }

  @Test
  void aNodeThatWillReturnStopsWhenTheRetrySucceeds() {
    network.failingLookups.set(1);
    assertFalse(leave(AWAY, LONG));
    assertEquals(1, ticks.get());
  }

  @Test
  void aNodeAssumesARestartIfLookupsFailForTwentySeconds() {
    network.gone = Set.of("s-1");
    network.failingLookups.set(Integer.MAX_VALUE);
    assertFalse(leave(AWAY, LONG));
    assertEquals(5, ticks.get());
    assertEquals(0, looks.get(), "it didn't wait for its removal");
  }

  @Test
  void theWaitTimesOut() {
    network.gone = Set.of("s-1");
    network.cut("s-0:8080");
    assertFalse(assertTimeoutPreemptively(QUICK, () -> leave(AWAY, Duration.ofMillis(1))));
    assertTrue(looks.get() > 0, "it has looked for a leader");
  }

  /// The leader must stay to remove the other nodes.
  @Test
  void theLeaderStaysRegardlessOfPeerReports() {
    network.gone = Set.of("s-1");
    log.replica(HERE).transfer(AWAY, QUICK);
    leaderKnows(HERE);
    CompletableFuture<Boolean> left = CompletableFuture.supplyAsync(() -> leave(AWAY, LONG));
    assertThrows(TimeoutException.class, () -> left.get(100, TimeUnit.MILLISECONDS));
    log.replica(AWAY).transfer(HERE, QUICK);
    assertTrue(assertTimeoutPreemptively(QUICK, left::join));
  }

  @Test
  void theOnlyMemberDoesNotWait() {
    network.gone = Set.of("s-0");
    log.replica(HERE).remove(AWAY, QUICK);
    assertFalse(assertTimeoutPreemptively(QUICK, () -> leave(HERE, LONG)));
  }
}
