package io.scheduleddb.server.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.link.NodeHealth;
import java.util.List;
import org.junit.jupiter.api.Test;

class HealthCommandTest {
  @Test
  void namesTheLeader() {
    assertEquals(
        "n1 is ready. It is the leader.\n  Version 1.2\n",
        HealthCommand.inWords(
            new NodeHealth("n1", "1.2", true, "leader", "n1", null, null, List.of())));
    assertEquals(
        "n2 is ready. It is a follower; n1 is the leader.\n  Version 1.2\n",
        HealthCommand.inWords(
            new NodeHealth("n2", "1.2", true, "follower", "n1", null, null, List.of())));
  }

  @Test
  void reportsAFollowerWithoutALeader() {
    assertEquals(
        """
        n1 is not ready. It is a follower; no leader is known.
          Problem: there is no leader
          Version 1.2
        """,
        HealthCommand.inWords(
            new NodeHealth(
                "n1", "1.2", false, "follower", null, null, "there is no leader", List.of())));
  }

  @Test
  void reportsWhatANodeWaitsFor() {
    assertEquals(
        """
        n1 is not ready. No leader is known.
          Waiting: 2 more nodes
          Problem: the log has failed
          Version 1.2
        """,
        HealthCommand.inWords(
            new NodeHealth(
                "n1",
                "1.2",
                false,
                null,
                null,
                "2 more nodes",
                "the log has failed",
                List.of("member"))));
  }

  @Test
  void listsFailingChecksWhenThereIsNoOtherExplanation() {
    assertEquals(
        """
        n1 is not ready. It is a follower; n2 is the leader.
          It hasn't caught up with the log yet.
          The check "new" is failing.
          Version 1.2
        """,
        HealthCommand.inWords(
            new NodeHealth(
                "n1", "1.2", false, "follower", "n2", null, null, List.of("applied", "new"))));
  }
}
