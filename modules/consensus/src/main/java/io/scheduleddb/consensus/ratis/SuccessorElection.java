package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.client.impl.ClientProtoUtils;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/// Runs one Raft leadership transfer: stops appending, waits until the successor has the whole log,
/// and asks the successor to start an election until it accepts.
///
/// This class replaces `transferLeadershipAsync` of Ratis 3.3.0 and sends the same request. Ratis
/// doesn't retry that request, which fails while the channel to a restarted node is reconnecting.
/// If it fails quickly enough, `TransferLeadership.start` also leaves the transfer pending without
/// a timeout, and the leader rejects all writes and transfers for the rest of its term.
///
/// Each request is sent on its own virtual thread, because it can block beyond the timeout.
final class SuccessorElection {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(2);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

  private final RaftServer.Division division;
  private final TransferGate gate;
  private final RaftPeerId successor;
  private final long term;

  /// Whether a request is in flight or has been accepted.
  private volatile boolean requested;

  /// The last known reason why the successor isn't elected, for the timeout's message.
  private volatile String timeoutReason = "it is unresponsive or has not caught up with the log";

  SuccessorElection(
      RaftServer.Division division, TransferGate gate, RaftPeerId successor, long term) {
    this.division = division;
    this.gate = gate;
    this.successor = successor;
    this.term = term;
  }

  /// Blocks until this node knows the successor as the leader, or throws a [ProblemException].
  void run(Duration timeout) {
    if (!leads()) {
      throw failure("this node is not the leader");
    }
    var transfer = new TransferGate.Transfer(term, successor);
    gate.beginTransfer(transfer);
    try {
      checkConfiguration();
      awaitElection(timeout);
    } finally {
      gate.endTransfer(transfer);
    }
  }

  private boolean leads() {
    return division.getInfo().isLeaderReady() && division.getInfo().getCurrentTerm() == term;
  }

  /// Returns whether the log has an unfinished membership change. The gate doesn't know of one that
  /// the previous leader began.
  static boolean isChangingMembers(RaftServer.Division division) {
    RaftConfiguration configuration = division.getRaftConf();
    return !configuration.getPreviousPeers().isEmpty()
        || configuration.getLogEntryIndex() > division.getRaftLog().getLastCommittedIndex();
  }

  /// The configuration may have changed since the [SuccessorCheck], which doesn't hold the gate.
  private void checkConfiguration() {
    if (isChangingMembers(division)) {
      throw failure("a membership change is in progress");
    }
    if (division.getRaftConf().getPeer(successor) == null) {
      throw failure("it is not a voter");
    }
  }

  private void awaitElection(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!isElected()) {
      if (System.nanoTime() - deadline > 0) {
        // Callers retry `UNAVAILABLE`, and each retry by this leader would suspend its work again.
        throw failure(
            leads() ? Problem.Kind.CONFLICT : Problem.Kind.UNAVAILABLE,
            "timed out after %d ms because %s".formatted(timeout.toMillis(), timeoutReason));
      }
      if (Thread.currentThread().isInterrupted()) {
        throw failure("the thread was interrupted");
      }
      if (!requested && !gate.isAppending()) {
        requestIfCaughtUp();
      }
      LockSupport.parkNanos(this, POLL_INTERVAL.toNanos());
    }
  }

  /// Returns whether the successor leads. Throws if any other node has won a later term.
  private boolean isElected() {
    // Ratis advances the current term before it clears the leader, so use the log's term instead.
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    RaftPeerId leader = division.getInfo().getLeaderId();
    if (successor.equals(leader)) {
      return true;
    }
    if (leader != null && last != null && last.getTerm() > term) {
      throw failure(leader + " was elected instead");
    }
    return false;
  }

  private void requestIfCaughtUp() {
    TermIndex last = division.getRaftLog().getLastEntryTermIndex();
    var progress = FollowerProgress.of(division.getInfo()).get(successor.toString());
    if (!leads()) {
      timeoutReason = "this node lost leadership and knows of no new leader";
    } else if (last != null && progress != null && progress.matchIndex() >= last.getIndex()) {
      requested = true;
      Thread.ofVirtual().name("election-request").start(() -> request(last));
    }
  }

  private void request(TermIndex last) {
    var request =
        StartLeaderElectionRequestProto.newBuilder()
            .setServerRequest(
                ClientProtoUtils.toRaftRpcRequestProtoBuilder(division.getMemberId(), successor))
            .setLeaderLastEntry(last.toProto())
            .build();
    try {
      var reply = division.getRaftServer().getServerRpc().startLeaderElection(request);
      if (reply.getServerReply().getSuccess()) {
        timeoutReason = "it has not won the election";
        return;
      }
      timeoutReason = "it refused to start an election";
    } catch (IOException | RuntimeException e) {
      timeoutReason = "the election request failed: " + e.getMessage();
    }
    LockSupport.parkNanos(this, RETRY_INTERVAL.toNanos());
    requested = false;
  }

  private ProblemException failure(String reason) {
    return failure(Problem.Kind.UNAVAILABLE, reason);
  }

  private ProblemException failure(Problem.Kind kind, String reason) {
    return new ProblemException(kind, "cannot transfer leadership to " + successor + ": " + reason);
  }
}
