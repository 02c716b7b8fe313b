package io.scheduleddb.consensus.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.consensus.TestCluster;
import io.scheduleddb.consensus.config.ConsensusOptions;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(90)
@Tag("extended")
class SuccessorSelectorTest {
  private static final String SENDING = "GrpcServicesImpl.sendRequest";

  @TempDir Path directory;

  /// Drops the Raft requests from one node to another.
  private static void cut(String from, String to) {
    CodeInjectionForTesting.put(
        SENDING,
        (local, _, arguments) -> {
          boolean lost =
              local.toString().equals(from)
                  && arguments[0] instanceof RequestVoteRequestProto vote
                  && vote.getServerRequest().getReplyId().toStringUtf8().equals(to);
          if (lost) {
            throw new IllegalStateException(from + " doesn't reach " + to);
          }
          return true;
        });
  }

  @AfterEach
  void restore() {
    CodeInjectionForTesting.remove(SENDING);
  }

  @Test
  void leadershipGoesToTheVoterThatReachesTheOthers() throws Exception {
    try (TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT)) {
      cluster.form("n1~a", "n2~a", "n3~a");
      cut("n2~a", "n3~a");
      cluster.leader().replicator().membership().transfer(null, TestCluster.WAIT_TIMEOUT);
      assertEquals("n3~a", cluster.leader().self.id());
      cut("n1~a", "n2~a");
      cluster.leader().replicator().membership().transfer(null, TestCluster.WAIT_TIMEOUT);
      assertEquals("n2~a", cluster.leader().self.id());

      // A voter that has just died doesn't count as down yet, and has the whole log.
      restore();
      cluster.kill("n1~a");
      cluster.leader().replicator().membership().transfer(null, TestCluster.WAIT_TIMEOUT);
      assertEquals("n3~a", cluster.leader().self.id());
    }
  }
}
