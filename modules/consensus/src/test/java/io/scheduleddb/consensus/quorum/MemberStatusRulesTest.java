package io.scheduleddb.consensus.quorum;

import static io.scheduleddb.api.log.MemberStatus.BEHIND;
import static io.scheduleddb.api.log.MemberStatus.DOWN;
import static io.scheduleddb.api.log.MemberStatus.LOW_DISK;
import static io.scheduleddb.api.log.MemberStatus.UNKNOWN;
import static io.scheduleddb.api.log.MemberStatus.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.consensus.quorum.MemberStatusRules.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MemberStatusRulesTest {
  private static final Observation LEADER = responding("n1", 100);
  private static final Observation HEALTHY = responding("n2", 100);
  private static final Observation SILENT = new Observation("n3", true, null, -1, false);

  private long nanos;
  private long term = 1;
  private final MemberStatusRules rules = new MemberStatusRules(() -> nanos);

  private static Observation responding(String peer, long applied) {
    return new Observation(peer, true, Duration.ZERO, applied, false);
  }

  /// Decides `polls` times, half a second apart, and returns the last status of n3.
  private MemberStatus after(int polls, Observation... members) {
    Map<String, MemberStatus> statuses = Map.of();
    for (int poll = 0; poll < polls; poll++) {
      nanos += Duration.ofMillis(500).toNanos();
      statuses = rules.decide(term, 100, List.of(members));
    }
    return statuses.getOrDefault("n3", UNKNOWN);
  }

  @Test
  void aMemberIsDownAfterThreeSecondsOfSilenceAndUpWithItsNextResponse() {
    Observation late = new Observation("n3", true, Duration.ofMillis(2_999), 100, false);
    Observation gone = new Observation("n3", true, Duration.ofSeconds(3), 100, false);
    assertEquals(UP, after(10, LEADER, HEALTHY, late));
    assertEquals(DOWN, after(1, LEADER, HEALTHY, gone));
    assertEquals(UP, after(1, LEADER, HEALTHY, responding("n3", 100)));
  }

  @Test
  void aNewLeaderKnowsNothingAboutASilentMemberForThreeSeconds() {
    assertEquals(UNKNOWN, after(6, LEADER, HEALTHY, SILENT));
    assertEquals(DOWN, after(1, LEADER, HEALTHY, SILENT));
    term++;
    assertEquals(UNKNOWN, after(6, LEADER, HEALTHY, SILENT));
  }

  @Test
  void aNewMemberHasThreeSecondsToRespond() {
    after(10, LEADER, HEALTHY);
    assertEquals(UNKNOWN, after(6, LEADER, HEALTHY, SILENT));
  }

  @Test
  void aLeaderThatWasPausedStartsOver() {
    assertEquals(DOWN, after(7, LEADER, HEALTHY, SILENT));
    nanos += Duration.ofSeconds(10).toNanos();
    assertEquals(UNKNOWN, after(6, LEADER, HEALTHY, SILENT));
  }

  @Test
  void aLeaderThatReachesNoMajorityBlamesNoMember() {
    Observation cutOff = new Observation("n2", true, Duration.ofSeconds(5), 100, false);
    Observation listener = new Observation("n4", false, Duration.ZERO, 100, false);
    assertEquals(UNKNOWN, after(10, LEADER, cutOff, SILENT, listener));
  }

  @Test
  void aMemberIsBehindIfItLacksAnEntryThatWasCommittedFiveSecondsAgo() {
    assertEquals(UP, after(10, LEADER, HEALTHY, responding("n3", 99)));
    assertEquals(BEHIND, after(1, LEADER, HEALTHY, responding("n3", 99)));
  }

  @Test
  void aShortageOfDiskSpaceIsReportedInsteadOfTheLagThatItCauses() {
    assertEquals(
        LOW_DISK, after(20, LEADER, HEALTHY, new Observation("n3", true, Duration.ZERO, 1, true)));
  }
}
