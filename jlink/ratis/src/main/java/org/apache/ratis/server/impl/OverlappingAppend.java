package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.LogWorkerAccess;

/// Handles an append that repeats or replaces entries of this node's log. This class is part of
/// Scheduled-DB; see [LeaderRequests], which holds the group's lock while it calls this class.
///
/// **Ratis can acknowledge such an append before its sync.** It acknowledges repeated entries at
/// once, although they may still be queued. After a truncation, it treats the new entries as synced
/// because the old ones were (RATIS-2906). The reply therefore waits for everything that is queued.
/// That forces a sync, after which Ratis' record of synced entries is correct again.
///
/// **Ratis can also fall back to an outdated membership.** It first forgets the configurations from
/// the append's first index on, and then adopts those in the append. That loses the later ones if
/// the log stays as it is. A truncation forgets them once more, which loses the append's own.
///
/// RATIS-2906 fixes only the acknowledgment after a truncation. The other defects have no upstream
/// fix.
final class OverlappingAppend {
  private OverlappingAppend() {}

  static boolean overlaps(RaftServerImpl division, AppendEntriesRequestProto request) {
    return request.getEntriesCount() > 0
        && request.getEntries(0).getIndex() < division.getRaftLog().getNextIndex();
  }

  static CompletableFuture<AppendEntriesReplyProto> run(
      RaftServerImpl division, AppendEntriesRequestProto request) throws IOException {
    RaftLog log = division.getRaftLog();
    TermIndex last = TermIndex.valueOf(request.getEntriesList().getLast());
    boolean isRepeated = log.contains(last);
    RaftConfigurationImpl configuration = division.getRaftConf();

    CompletableFuture<AppendEntriesReplyProto> reply = division.appendEntriesAsync(request);

    if (!isRepeated && last.equals(log.getLastEntryTermIndex())) {
      division.getState().updateConfiguration(request.getEntriesList());
    } else if (division.getRaftConf().getLogEntryIndex() < configuration.getLogEntryIndex()) {
      division.getState().setRaftConf(configuration);
    }
    return reply.thenCombineAsync(
        LogWorkerAccess.synced(log), (result, _) -> result, division.getServerExecutor());
  }
}
