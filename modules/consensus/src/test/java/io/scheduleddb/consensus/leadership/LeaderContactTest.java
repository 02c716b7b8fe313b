package io.scheduleddb.consensus.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.consensus.config.ConsensusOptions.Timing;
import io.scheduleddb.consensus.leadership.MemberRoutes.Leader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LeaderContactTest {
  private long nanos;
  private @Nullable Leader leader = new Leader(1, "n1", "n1:8080");
  private boolean leads;
  private boolean reachable = true;
  private LeaderContact contact = contact(Timing.DEFAULT);

  private LeaderContact contact(Timing timing) {
    LeaderContact.Cluster cluster =
        new LeaderContact.Cluster() {
          @Override
          public boolean leads() {
            return leads;
          }

          @Override
          public @Nullable Leader leader() {
            return leader;
          }

          @Override
          public CompletableFuture<?> probe(Leader probed, Duration timeout) {
            return reachable
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(new PeerLinkException("no route", false));
          }
        };
    return new LeaderContact(cluster, timing, () -> nanos);
  }

  private void pass(int seconds) {
    for (int i = 0; i < 2 * seconds; i++) {
      nanos += Duration.ofMillis(500).toNanos();
      contact.look();
    }
  }

  @Test
  void aNodeThatHasJustStartedHasNoGracePeriod() {
    reachable = false;
    pass(1);
    assertNotNull(contact.trouble());
    reachable = true;
    pass(1);
    assertNull(contact.trouble());
  }

  @Test
  void isLostWhenAKnownLeaderStaysUnreachable() {
    pass(1);
    reachable = false;
    pass(3);
    assertNull(contact.trouble());
    pass(2);
    assertEquals("this node can't reach the leader n1 at n1:8080: no route", contact.trouble());
  }

  @Test
  void survivesAnElectionButNotTheLossOfTheQuorum() {
    leader = null;
    leads = true;
    pass(60);
    leads = false;
    pass(4);
    assertNull(contact.trouble());
    pass(1);
    assertEquals("there is no leader", contact.trouble());
  }

  @Test
  void allowsForALongElectionTimeout() {
    contact = contact(Timing.of(Duration.ofSeconds(3)));
    pass(1);
    leader = null;
    pass(20);
    assertNull(contact.trouble());
    pass(4);
    assertNotNull(contact.trouble());
  }

  @Test
  void requestsWaitOutAnElectionAndAreThenRefusedUntilThereIsALeader() {
    List<String> refusals = new ArrayList<>();
    contact.whileRefusing(refusals::add);
    pass(1);
    leader = null;
    pass(3);
    assertNull(contact.refusal());
    assertEquals(List.of(), refusals);
    pass(1);
    assertEquals("this node has no leader", contact.refusal());
    assertEquals(List.of(contact.refusal(), contact.refusal()), refusals);
    leader = new Leader(2, "n2", "n2:8080");
    assertNull(contact.refusal());
  }

  @Test
  void requestsWaitLongerWithALongElectionTimeout() {
    contact = contact(Timing.of(Duration.ofSeconds(3)));
    pass(1);
    leader = null;
    pass(18);
    assertNull(contact.refusal());
    pass(1);
    assertNotNull(contact.refusal());
  }

  @Test
  void aPauseOfTheProcessDoesNotCountAsTimeWithoutALeader() {
    pass(1);
    nanos += Duration.ofMinutes(1).toNanos();
    assertNull(contact.refusal());
    leader = null;
    pass(1);
    assertNull(contact.refusal());
  }

  @Test
  void requestsWaitForAFirstLeaderThatIsNotReadyYet() {
    reachable = false;
    pass(3);
    assertNull(contact.refusal());
  }

  @Test
  void requestsAreRefusedForAnUnreachableLeaderButNotForItsSuccessor() {
    pass(1);
    reachable = false;
    pass(3);
    assertNull(contact.refusal());
    pass(3);
    assertEquals("this node can't reach the leader n1 at n1:8080: no route", contact.refusal());
    leader = new Leader(2, "n2", "n2:8080");
    assertNull(contact.refusal());
  }
}
