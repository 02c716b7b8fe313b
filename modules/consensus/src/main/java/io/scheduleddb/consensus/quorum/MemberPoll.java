package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.leadership.FenceWindow;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.quorum.MemberResponses.Response;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.RaftPeer;

/// Polls the members on the leader and distributes the responses: [FenceWindow] is extended,
/// [VoterClocks] compares clocks, and [ReplicaCheck] compares digests.
public final class MemberPoll {
  private final Leadership leadership;
  private final FenceWindow fenceWindow;
  private final QuorumCheck quorum;
  private final MemberResponses responses;
  private final VoterClocks clocks;
  private final ReplicaCheck replicaCheck;
  private long polledTerm = Leadership.NONE;

  /// @param responses the responses that `quorum` collects
  public MemberPoll(
      Leadership leadership,
      FenceWindow fenceWindow,
      QuorumCheck quorum,
      MemberResponses responses,
      VoterClocks clocks,
      ReplicaCheck replicaCheck) {
    this.leadership = leadership;
    this.fenceWindow = fenceWindow;
    this.quorum = quorum;
    this.responses = responses;
    this.clocks = clocks;
    this.replicaCheck = replicaCheck;
  }

  /// Polls the members once if this node is the leader. Called twice a second by one thread.
  public void ask() {
    long term = leadership.term();
    if (term != polledTerm) {
      polledTerm = term;
      responses.forget();
      clocks.forget();
      replicaCheck.forget();
    }
    if (term != Leadership.NONE) {
      // The result isn't needed here: a successful poll extends the fence window.
      var _ = confirmed(term);
    }
  }

  /// Checks whether this node is still the leader, and if so extends the fence window. Thread-safe.
  public CompletableFuture<Boolean> confirmed(long term) {
    FenceWindow.Moment sentAt = fenceWindow.now();
    return quorum
        .ask(term)
        .thenApply(yes -> {
          if (yes && leadership.term() == term) {
            evaluate(term);
            if (clocks.isTrusted(term)) {
              fenceWindow.confirmed(term, sentAt);
            }
          }
          return yes;
        });
  }

  private void evaluate(long term) {
    Collection<RaftPeer> voters = responses.voters();
    Collection<Response> latest = responses.of(voters).values();
    clocks.compare(term, latest, voters.size());
    replicaCheck.compare(latest.stream().map(one -> one.pulse().content()).toList(), voters.size());
  }
}
