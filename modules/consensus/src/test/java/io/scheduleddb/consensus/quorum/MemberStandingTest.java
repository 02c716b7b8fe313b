package io.scheduleddb.consensus.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.Room;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// How long a member follows the leader's decision about its disk.
class MemberStandingTest {
  private Duration elapsed = Duration.ZERO;
  private final MemberStanding standing =
      new MemberStanding(
          "n1", () -> Capacity.FULL, Duration.ofSeconds(10), () -> 0, () -> elapsed.toNanos());

  @Test
  void aMembersOwnShortageAppliesAgainFiveSecondsAfterItLastHeardALeader() {
    standing.observe(new Room(true, Set.of(), Set.of(), 0));
    elapsed = Duration.ofMillis(4_999);
    assertNull(standing.shortage());
    elapsed = Duration.ofSeconds(5);
    assertEquals(Capacity.FULL, standing.shortage());
  }
}
