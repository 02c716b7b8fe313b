package io.scheduleddb.consensus.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FollowerWatchTest {
  private final List<String> done = new ArrayList<>();
  private Role role = Role.LEADER;
  private Duration silence = Duration.ZERO;
  private boolean responses;
  private long matchIndex = 5;

  private final FollowerWatch watch =
      new FollowerWatch(
          this::view,
          new FollowerWatch.Channels() {
            @Override
            public void reset(String peer) {
              done.add("reset " + peer);
            }

            @Override
            public void handOver(Duration timeout) {
              done.add("hand over");
            }
          },
          _ -> responses,
          _ -> false);

  private ClusterView view() {
    Member silent =
        new Member(
            "n2~a", "n2:7000", "n2:80", Role.FOLLOWER, MemberStatus.DOWN, matchIndex, silence);
    return new ClusterView("n1", "n1~a", role, "n1~a", 1, 9, 9, List.of(silent), null, null, true);
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      silence = silence.plusSeconds(1);
      watch.look();
    }
  }

  @Test
  void makesANewChannelToASilentFollowerEveryTenSeconds() {
    pass(9);
    assertEquals(List.of(), done);
    pass(16);
    assertEquals(List.of("reset n2~a", "reset n2~a"), done);
    silence = Duration.ZERO;
    pass(9);
    assertEquals(2, done.size());
  }

  @Test
  void transfersLeadershipOnceIfASilentFollowerRespondsOverHttp() {
    pass(35);
    assertEquals(List.of("reset n2~a", "reset n2~a", "reset n2~a"), done);
    responses = true;
    pass(60);
    assertEquals(1, done.stream().filter("hand over"::equals).count());
  }

  @Test
  void givesAFollowerThatIsStartingTimeToTakePartInTheLog() {
    pass(25);
    responses = true;
    pass(10);
    assertEquals(List.of("reset n2~a", "reset n2~a", "reset n2~a"), done);
    pass(10);
    assertEquals("hand over", done.getLast());
  }

  @Test
  void transfersLeadershipAfterHalfAMinuteOfHttpResponsesOnly() {
    responses = true;
    pass(29);
    assertEquals(List.of("reset n2~a", "reset n2~a"), done);
    pass(1);
    assertEquals("hand over", done.getLast());
  }

  @Test
  void doesNothingOnAFollower() {
    role = Role.FOLLOWER;
    pass(60);
    assertEquals(List.of(), done);
  }

  @Test
  void doesNotTransferAgainForAFollowerThatItHasNotReachedSince() {
    responses = true;
    for (long acknowledged : new long[] {5, -1, -1, 7}) {
      role = Role.FOLLOWER;
      pass(1);
      role = Role.LEADER;
      silence = Duration.ZERO;
      matchIndex = acknowledged;
      pass(60);
    }
    assertEquals(2, done.stream().filter("hand over"::equals).count());
  }
}
