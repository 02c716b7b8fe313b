package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.api.log.Membership;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.testkit.cluster.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One failure during the promotion or demotion of a fourth node doesn't stop the cluster.
@Timeout(90)
@Tag("extended")
class RoleChangeFailoverTest {
  private static final String APPENDING = "RaftServerImpl.appendEntries";
  private static final String FOURTH = "n4~a";

  /// The last entry of the change that a node accepts.
  enum Accepts {
    NONE,
    JOINT,
    FINAL
  }

  @TempDir Path directory;
  private final Set<String> refusing = ConcurrentHashMap.newKeySet();

  @AfterEach
  void removeTheFault() {
    CodeInjectionForTesting.remove(APPENDING);
  }

  @ParameterizedTest
  @CsvSource({
    "demote,JOINT,FINAL",
    "demote,NONE,FINAL",
    "promote,JOINT,JOINT",
    "promote,FINAL,NONE"
  })
  void theOthersElectALeader(String change, Accepts followers, Accepts fourth) throws Exception {
    try (TestCluster cluster = fourNodes(change.equals("demote"))) {
      TestCluster.Node leader = cluster.leader();
      Membership membership = leader.replicator().membership();
      refuse(followers, fourth);
      BiConsumer<String, Duration> action =
          change.equals("demote") ? membership::demote : membership::promote;
      var changed =
          CompletableFuture.runAsync(
              () -> action.accept(FOURTH, TestCluster.WAIT_TIMEOUT), Thread::startVirtualThread);
      if (followers == Accepts.FINAL) {
        changed.join();
      } else {
        Await.SHORT.until(
            "both followers refuse an entry",
            () -> refusing.stream().filter(id -> !id.equals(FOURTH)).count() >= 2);
      }
      leader.crash();
      removeTheFault();
      cluster.write(0, 3);
      cluster.awaitWritten(FOURTH, 3);
      Await.SHORT.until(
          "the change has ended",
          () ->
              cluster.leader().replicator().division().getRaftConf().getPreviousPeers().isEmpty());
      assertEquals(4, cluster.members().size());
      assertFalse(cluster.node(FOURTH).failed.isDone() || cluster.node(FOURTH).removed.isDone());
    }
  }

  @Test
  void aDemotionCompletesWithoutAFollowerAndIsNeverReportedAsARemoval() throws Exception {
    try (TestCluster cluster = fourNodes(true)) {
      cluster.node("n3~a").crash();
      TestCluster.Node leader = cluster.leader();
      leader.replicator().membership().demote(FOURTH, TestCluster.WAIT_TIMEOUT);

      // This is the request of a node that missed its demotion.
      RaftServer.Division fourth = cluster.node(FOURTH).replicator().division();
      var request =
          RequestVoteRequestProto.newBuilder()
              .setServerRequest(
                  ClientProtoUtils.toRaftRpcRequestProtoBuilder(
                      fourth.getMemberId(), RaftPeerId.valueOf(leader.self.id())))
              .setPreVote(true)
              .setCandidateLastEntry(TermIndex.valueOf(1, 1).toProto())
              .build();
      assertFalse(fourth.getRaftServer().getServerRpc().requestVote(request).getShouldShutdown());
    }
  }

  private TestCluster fourNodes(boolean fourthVotes) {
    TestCluster cluster = new TestCluster(directory, ConsensusOptions.Limits.DEFAULT);
    cluster.form("n1~a", "n2~a", "n3~a");
    TestCluster.Node fourth = cluster.node(FOURTH);
    fourth.start(false);
    cluster
        .leader()
        .replicator()
        .membership()
        .add(fourth.self, fourthVotes, null, TestCluster.WAIT_TIMEOUT);
    cluster.write(0, 1);
    cluster.nodes.keySet().forEach(id -> cluster.awaitWritten(id, 1));
    return cluster;
  }

  private void refuse(Accepts followers, Accepts fourth) {
    CodeInjectionForTesting.put(
        APPENDING,
        (local, _, arguments) -> {
          Accepts limit = local.toString().equals(FOURTH) ? fourth : followers;
          for (LogEntryProto entry : ((AppendEntriesRequestProto) arguments[1]).getEntriesList()) {
            boolean joint = entry.getConfigurationEntry().getOldPeersCount() > 0;
            if (entry.hasConfigurationEntry()
                && limit.compareTo(joint ? Accepts.JOINT : Accepts.FINAL) < 0) {
              refusing.add(local.toString());
              throw new IllegalStateException("the test drops this entry");
            }
          }
          return false;
        });
  }
}
