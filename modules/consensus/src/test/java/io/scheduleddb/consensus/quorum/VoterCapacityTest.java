package io.scheduleddb.consensus.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class VoterCapacityTest {
  private static final Headroom AMPLE = new Headroom(100 << 20, 95 << 20);
  private static final Headroom HELD = new Headroom(100 << 20, 40 << 20);
  private static final Headroom SPENT = new Headroom(100 << 20, 10 << 20);

  private @Nullable String ownShortage;
  private final VoterCapacity capacity = new VoterCapacity("leader", () -> ownShortage);

  private static MemberDisk roomy(String peer, double usage) {
    return new MemberDisk(peer, true, true, null, usage > 0.875, Headroom.UNUSED, usage);
  }

  private static MemberDisk over(String peer, Headroom headroom) {
    return new MemberDisk(
        peer,
        true,
        true,
        peer + ": " + (headroom.isSpent() ? Capacity.FULL : "over"),
        true,
        headroom,
        1);
  }

  private static MemberDisk behind(MemberDisk disk) {
    return new MemberDisk(
        disk.peer(),
        true,
        false,
        disk.shortage(),
        disk.isUnderPressure(),
        disk.headroom(),
        disk.usage());
  }

  /// Returns the excluded and the stopped members of a cluster with three voters.
  private String decide(MemberDisk... others) {
    capacity.update(List.of(others), 2);
    return capacity.room().excluded() + " " + capacity.room().stopped();
  }

  private void assertRoom() {
    assertNull(capacity.shortage());
    assertFalse(capacity.isUnderPressure());
    assertEquals(Headroom.UNUSED, capacity.headroom());
  }

  @Test
  void aFollowerIsExcludedAtItsLimitAndStoppedUntilItCanCatchUp() {
    assertEquals("[] []", decide(roomy("a", 0.1), roomy("b", 0.95)));
    assertRoom();
    assertEquals("[b] []", decide(roomy("a", 0.1), over("b", HELD)));
    assertEquals("[b] [b]", decide(roomy("a", 0.1), over("b", SPENT)));
    assertRoom();
    assertEquals("[b] [b]", decide(roomy("a", 0.1), behind(over("b", HELD))));
    assertEquals("[b] []", decide(roomy("a", 0.1), behind(over("b", AMPLE))));
  }

  @Test
  void theLeadersOwnDiskCountsLikeAnyOther() {
    ownShortage = Capacity.FULL;
    assertEquals("[leader] []", decide(roomy("a", 0.1), roomy("b", 0.1)));
    assertRoom();
  }

  @Test
  void theFirstOfEqualVolumesToReachItsLimitStaysReady() {
    for (int i = 0; i < 10; i++) {
      assertEquals("[] []", decide(roomy("a", 0.99), over("b", AMPLE)));
    }
    assertEquals("b: over", capacity.shortage());
    assertTrue(capacity.isUnderPressure());
  }

  @Test
  void aVoterThatIsNeededDecidesAndStaysReady() {
    assertEquals("[] []", decide(behind(over("b", SPENT))));
    assertFalse(capacity.isUnderPressure());
    assertEquals(SPENT, capacity.headroom());
    assertEquals("[] []", decide(behind(roomy("a", 0.1)), over("b", HELD)));
    assertEquals("b: over", capacity.shortage());
    assertTrue(capacity.isUnderPressure());
  }

  @Test
  void withoutAMajorityThatHasRoomTheFullestVoterDecides() {
    ownShortage = "over";
    assertEquals("[] []", decide(over("a", AMPLE), over("b", SPENT)));
    assertEquals("b: the disk is full", capacity.shortage());
    assertEquals(SPENT, capacity.headroom());
  }

  @Test
  void aStoppedVoterDoesNotHoldAMajorityThatReachesItsLimit() {
    assertEquals("[b] [b]", decide(over("a", AMPLE), behind(over("b", SPENT))));
    assertEquals(AMPLE, capacity.headroom());
  }

  @Test
  void aFairlyFullMajorityDecidesOnceItHasBeenMeasuredAgain() {
    for (int i = 0; i < 3; i++) {
      assertEquals("[] []", decide(roomy("a", 0.8), over("b", AMPLE)));
      assertFalse(capacity.isUnderPressure());
    }
    assertEquals("[b] []", decide(roomy("a", 0.8), over("b", AMPLE)));
    assertRoom();
  }

  @Test
  void aSingleNodeRefusesWithoutWaitingForAnUpdate() {
    capacity.update(List.of(), 1);
    ownShortage = "over";
    assertEquals("over", capacity.shortage());
  }

  @Test
  void anExclusionOutlastsAnElection() {
    capacity.inherit(new PeerMessages.Room(false, Set.of("b"), Set.of(), 0));
    assertTrue(capacity.room().ignores("b"));
    assertEquals("[b] []", decide(roomy("a", 0.8), over("b", AMPLE)));
  }
}
