package io.scheduleddb.consensus.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Determines which members this node could reach over Raft if it were elected. The probe sends
/// each member a pre-vote request, which changes no state, over the channels that this node would
/// use as the leader. That also opens the channels in time for an upcoming election. If a member
/// doesn't respond, its channel is recreated. Thread-safe.
public final class ReachabilityProbe {
  private static final Logger LOG = LoggerFactory.getLogger(ReachabilityProbe.class);
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final Executor THREADS = task -> Thread.ofVirtual().name("reach").start(task);

  private final RaftNode raft;

  public ReachabilityProbe(RaftNode raft) {
    this.raft = raft;
  }

  /// Completes with the members of `asked` that respond within half a second. Doesn't block.
  public CompletableFuture<List<String>> of(List<String> asked) {
    List<String> peers = raft.others().stream().filter(asked::contains).toList();
    Set<String> responded = ConcurrentHashMap.newKeySet();
    CompletableFuture<?>[] all =
        peers.stream()
            .map(peer -> CompletableFuture.runAsync(() -> ask(peer, responded), THREADS))
            .toArray(CompletableFuture[]::new);
    return CompletableFuture.allOf(all)
        .completeOnTimeout(null, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(_ -> {
          List<String> reached = peers.stream().filter(responded::contains).toList();
          peers.stream()
              .filter(peer -> !reached.contains(peer))
              .forEach(peer -> THREADS.execute(() -> raft.resetChannel(peer)));
          return reached;
        });
  }

  private void ask(String peer, Set<String> responded) {
    RaftServer.Division division = raft.division();
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    RequestVoteRequestProto.Builder question =
        RequestVoteRequestProto.newBuilder()
            .setServerRequest(
                ClientProtoUtils.toRaftRpcRequestProtoBuilder(
                        division.getMemberId(), RaftPeerId.valueOf(peer))
                    .setCallId(CallId.getAndIncrement()))
            .setCandidateTerm(division.getInfo().getCurrentTerm())
            .setPreVote(true);
    if (last != null) {
      question.setCandidateLastEntry(last.toProto());
    }
    try {
      division.getRaftServer().getServerRpc().requestVote(question.build());
      responded.add(peer);
    } catch (IOException | RuntimeException e) {
      LOG.debug("Cannot reach {} over Raft", peer, e);
    }
  }
}
