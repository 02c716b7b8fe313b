package io.scheduleddb.consensus.ratis;

import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ListenerSupport;

/// Keeps a listener's log from getting ahead of all voting followers during a membership change.
///
/// Until a demotion is committed, an election can need the demoted node's vote. That node can't be
/// a candidate, and votes only for a log that is as long as its own. If it had the longest log when
/// the leader failed, no node could win.
record ListenerPacing(RaftServer.Division leader, RaftPeerId follower) {
  /// Returns whether the follower may receive the entry at `index` now.
  boolean allows(long index) {
    return !applies() || index <= limit();
  }

  /// Returns `request` without the entries that must wait. It is marked as initializing, so that a
  /// joining listener doesn't start its election timer before its configuration lists it.
  AppendEntriesRequestProto trim(AppendEntriesRequestProto request) {
    if (!applies() && !makesListener(request)) {
      RaftConfiguration now = leader.getRaftConf();
      boolean unaware =
          ListenerSupport.listens(now, follower)
              && request.getPreviousLog().getIndex() < now.getLogEntryIndex();
      return unaware ? request.toBuilder().setInitializing(true).build() : request;
    }
    long limit = limit();
    List<LogEntryProto> allowed =
        request.getEntriesList().stream().filter(entry -> entry.getIndex() <= limit).toList();
    return request.toBuilder().setInitializing(true).clearEntries().addAllEntries(allowed).build();
  }

  private boolean applies() {
    RaftConfiguration now = leader.getRaftConf();
    return ListenerSupport.listens(now, follower)
        && (!now.getPreviousPeers().isEmpty()
            || now.getLogEntryIndex() > leader.getRaftLog().getLastCommittedIndex());
  }

  /// The leader appends a configuration just before it adopts it.
  private boolean makesListener(AppendEntriesRequestProto request) {
    for (LogEntryProto entry : request.getEntriesList()) {
      if (entry.hasConfigurationEntry()
          && entry.getConfigurationEntry().getListenersList().stream()
              .anyMatch(peer -> peer.getId().equals(follower.toByteString()))) {
        return true;
      }
    }
    return false;
  }

  private long limit() {
    Map<String, FollowerProgress.Known> progress = FollowerProgress.of(leader.getInfo());
    long limit = leader.getRaftLog().getLastCommittedIndex();
    for (RaftPeer voter : leader.getRaftConf().getCurrentPeers()) {
      FollowerProgress.Known known = progress.get(voter.getId().toString());
      if (known != null) {
        limit = Math.max(limit, known.matchIndex());
      }
    }
    return limit;
  }
}
