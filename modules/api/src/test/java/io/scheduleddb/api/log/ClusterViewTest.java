package io.scheduleddb.api.log;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterViewTest {
  @ParameterizedTest
  @CsvSource({
    "UP, , 0",
    "UP UP, , 0",
    "UP UP UP, , 1",
    "UP UP UP UP, , 1",
    "UP UP UP UP UP, , 2",
    "UP UP DOWN, , 0",
    "UP UP BEHIND, , 0",
    "UP UP LOW_DISK, , 0",
    "UP BEHIND DOWN, , 0",
    "UP UP UP DOWN, , 0",
    "UP UP UP UP DOWN, , 1",
    "UP UP DOWN, UP, 0",
    "UP UP UP, DOWN, 1",
    "UP UP UP, UNKNOWN, 1",
    "UP UP UNKNOWN, , "
  })
  void onlyVotersThatAreUpCountTowardTheFailureTolerance(
      String voters, @Nullable MemberStatus listener, @Nullable Integer expected) {
    List<Member> members = new ArrayList<>();
    for (String status : voters.split(" ", -1)) {
      members.add(member(Role.FOLLOWER, MemberStatus.valueOf(status)));
    }
    if (listener != null) {
      members.add(member(Role.LISTENER, listener));
    }
    ClusterView view =
        new ClusterView("n1", "n1~a", Role.FOLLOWER, null, 1, 0, 0, members, null, null, true);
    assertEquals(
        expected == null ? OptionalInt.empty() : OptionalInt.of(expected), view.failureTolerance());
  }

  private static Member member(Role role, MemberStatus status) {
    return new Member("n~a", "n:7000", null, role, status, -1, null);
  }
}
