package org.apache.ratis.server.impl;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogWorkerAccess;
import org.apache.ratis.util.IOUtils;
import org.apache.ratis.util.TimeDuration;

/// Keeps the log intact when Ratis accepts an installed snapshot. This class is part of
/// Scheduled-DB; see [LeaderRequests], which holds the group's lock while it calls this class.
///
/// Ratis discards the queued writes, and assumes that the log ends with the snapshot. But a node
/// that reports its own store as the snapshot usually has later entries. Those that were queued
/// would be missing on disk, and the next entry would close the log. So this class lets the queue
/// drain first, and afterward tells the log's worker where the log ends.
///
/// RATIS-2902 makes this class obsolete.
final class SnapshotAcceptance {
  /// After this time the notification fails, and the leader repeats it.
  private static final TimeDuration SYNC_TIMEOUT = TimeDuration.ONE_SECOND;

  private SnapshotAcceptance() {}

  /// Handles a notification. Any of them can be the one at which Ratis accepts the snapshot.
  static InstallSnapshotReplyProto run(RaftServerImpl division, InstallSnapshotRequestProto request)
      throws IOException {
    RaftLog log = division.getRaftLog();
    IOUtils.getFromFuture(LogWorkerAccess.synced(log), () -> "the log's sync", SYNC_TIMEOUT);

    InstallSnapshotReplyProto reply = division.installSnapshot(request);

    TermIndex last = log.getLastEntryTermIndex();
    if (reply.getResult() == InstallSnapshotResult.SNAPSHOT_INSTALLED
        && last != null
        && last.getIndex() > reply.getSnapshotIndex()) {
      LogWorkerAccess.continueAfter(log, last.getIndex());
    }
    return reply;
  }
}
