package io.scheduleddb.consensus.ratis;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/// Replicates the log to a follower and sends each new commit index immediately. Ratis' own
/// appender sends the index only with the next entry or heartbeat. On an idle cluster, a follower
/// would then wait hundreds of milliseconds before it could apply an entry and respond to its
/// client.
final class PromptLogAppender extends GrpcLogAppender {
  /// The commit index last sent to the follower. If that message is lost, a heartbeat repeats it.
  private long sentCommitIndex;

  /// The earliest time for the next snapshot notification.
  private long nextNotificationNanos = System.nanoTime();

  PromptLogAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
    super(server, state, follower);
  }

  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long call, boolean heartbeat)
      throws RaftLogIOException {
    AppendEntriesRequestProto request = super.newAppendEntriesRequest(call, heartbeat);
    // Send a heartbeat with the new commit index, but only if no entries are in flight. While
    // entries are in flight, a heartbeat carries no log position, so the follower couldn't use the
    // index.
    if (request == null
        && getRaftLog().getLastCommittedIndex() > sentCommitIndex
        && !hasPendingDataRequests()) {
      request = super.newAppendEntriesRequest(call, true);
    }
    if (request != null && request.hasPreviousLog()) {
      long end = request.getPreviousLog().getIndex() + request.getEntriesCount();
      sentCommitIndex = Math.min(request.getLeaderCommit(), end);
    }
    return request;
  }

  /// Limits the rate of snapshot notifications. Ratis repeats one as soon as the follower has
  /// responded, which keeps both nodes busy for the whole installation. The interval is short
  /// enough for heartbeats, which this thread also sends.
  @Override
  public InstallSnapshotRequestProto newInstallSnapshotNotificationRequest(TermIndex first) {
    LockSupport.parkNanos(this, nextNotificationNanos - System.nanoTime());
    long electionTimeout = getServer().properties().minRpcTimeout().toLong(TimeUnit.NANOSECONDS);
    nextNotificationNanos = System.nanoTime() + electionTimeout / 5;
    return super.newInstallSnapshotNotificationRequest(first);
  }
}
