package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.internal.Forwarding;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/// Handles each request of a leader as one step, under the group's lock. This class is part of
/// Scheduled-DB, and is in Ratis' package because Ratis has no API for that.
///
/// Ratis checks an append's term under its lock, but releases the lock before it changes the log.
/// In between, it waits for this node's former role to end, which takes up to an election timeout
/// during a pre-vote. Meanwhile, this node can
///
/// - vote for a candidate that lacks the entries, which it then acknowledges to the old leader;
/// - acknowledge the new leader's entries, which the old leader's entries then replace.
///
/// Either can lose a committed entry. RATIS-2644 checks the term again before the reply, which
/// prevents only the first. This class is obsolete when Ratis also appends under its lock. It also
/// relies on `raft.server.log.append-entries.compose.enabled` being off.
///
/// ## Locks
///
/// The threads of a former role need the lock to end, so waiting for them here would deadlock. This
/// class therefore changes the role itself, and Ratis finds nothing to wait for. Those threads can
/// do no harm: a former leader's appender checks the term after it has read its entries, and a
/// former election can change nothing ([LockedElections]).
///
/// An append holds the lock until its entries are queued, not until they are synced. A vote already
/// counts queued entries. The log's worker never takes the lock, so a full queue drains.
///
/// ## A term that isn't stored
///
/// If Ratis can't store a new term, it fails one request and continues in that term. After a
/// restart, an older leader could then replace the entries of that term. This class stores the term
/// before each request, and reports a failure as one of the log. RATIS-2645 makes that obsolete.
public final class LeaderRequests {
  private LeaderRequests() {}

  /// Returns a view of `server` that handles appends and snapshot notifications as described above.
  public static RaftServer guard(RaftServer server) {
    return Forwarding.implement(
        RaftServer.class,
        (_, method, arguments) ->
            switch (method.getName()) {
              case "appendEntriesAsync" -> append(server, (AppendEntriesRequestProto) arguments[0]);
              case "installSnapshot" ->
                  installSnapshot(server, (InstallSnapshotRequestProto) arguments[0]);
              default -> Forwarding.call(server, method, arguments);
            });
  }

  private static CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer server, AppendEntriesRequestProto request) {
    try {
      RaftServerImpl division = division(server, request.getServerRequest());
      synchronized (division) {
        return follow(division, request.getServerRequest(), request.getLeaderTerm())
                && OverlappingAppend.overlaps(division, request)
            ? OverlappingAppend.run(division, request)
            : division.appendEntriesAsync(request);
      }
    } catch (IOException | RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /// Handles a snapshot notification.
  public static InstallSnapshotReplyProto installSnapshot(
      RaftServer server, InstallSnapshotRequestProto request) throws IOException {
    RaftServerImpl division = division(server, request.getServerRequest());
    synchronized (division) {
      return follow(division, request.getServerRequest(), request.getLeaderTerm())
          ? SnapshotAcceptance.run(division, request)
          // Ratis adopts the configuration even from a leader that it rejects.
          : division.installSnapshot(
              request.toBuilder().clearLastRaftConfigurationLogEntryProto().build());
    }
  }

  private static RaftServerImpl division(RaftServer server, RaftRpcRequestProto envelope)
      throws IOException {
    return (RaftServerImpl) server.getDivision(ProtoUtils.toRaftGroupId(envelope.getRaftGroupId()));
  }

  /// Makes this node a follower in `term`, durably. Returns false if Ratis will reject the sender.
  private static boolean follow(RaftServerImpl division, RaftRpcRequestProto envelope, long term)
      throws IOException {
    division.assertLifeCycleState(LifeCycle.States.STARTING_OR_RUNNING);
    ServerState state = division.getState();
    RaftPeerId sender = RaftPeerId.valueOf(envelope.getRequestorId());
    // The first comparison keeps Ratis from logging the usual rejection twice.
    if (term < state.getCurrentTerm() || !state.recognizeLeader("a request", sender, term)) {
      return false;
    }
    try {
      var _ = division.changeToFollowerAndPersistMetadata(term, true, "a request of the leader");
      state.persistMetadata(); // Writes nothing if the file is current.
    } catch (IOException e) {
      division.getStateMachine().event().notifyLogFailed(e, null);
      throw e;
    }
    return true;
  }
}
