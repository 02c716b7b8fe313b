package io.scheduleddb.server.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.MemberStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyChoiceTest {
  private static final List<String> ROTATING = List.of("new", "old");

  private static Member member(String node) {
    return new Member(
        node + "~a", node + ":7000", node + ":8080", Role.FOLLOWER, MemberStatus.UP, -1, null);
  }

  private static MemberKeys with(String node, String... keys) {
    return new MemberKeys.Reported(member(node), new KeyReport(node + "~a", List.of(keys), true));
  }

  private static String choose(List<String> own, MemberKeys... others) {
    return new KeyChoice(true, List.of(others)).among(own);
  }

  @Test
  void usesTheOldKeyUntilEveryNodeHasTheNewOne() {
    assertEquals("old", choose(ROTATING, with("n2", "old"), with("n3", "old")));
    assertEquals("old", choose(ROTATING, with("n2", "new", "old"), with("n3", "old")));
    assertEquals("new", choose(ROTATING, with("n2", "new", "old"), with("n3", "new", "old")));
    assertEquals("new", choose(ROTATING));
  }

  @Test
  void refusesAKeyThatMostNodesLack() {
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () -> choose(List.of("wrong"), with("n2", "old"), with("n3", "old")));

    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertTrue(refusal.problem().detail().contains("key wrong is missing on n2, n3"));
  }

  @Test
  void isNotBlockedByOneNodeThatIsWrongOrDownOrOlder() {
    MemberKeys good = with("n2", "new", "old");
    assertEquals("new", choose(ROTATING, good, with("n3", "wrong")));
    assertEquals("new", choose(ROTATING, good, new MemberKeys.Unreachable(member("n3"))));
    assertEquals(
        "new",
        choose(
            ROTATING,
            new MemberKeys.Unreported(member("n2")),
            new MemberKeys.Unreported(member("n3"))));
  }

  @Test
  void asksForARetryWhenMostNodesDoNotRespond() {
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () -> choose(ROTATING, new MemberKeys.Unreachable(member("n2"))));

    assertEquals(Problem.Kind.UNAVAILABLE, refusal.problem().kind());
  }
}
