package org.apache.ratis.server.impl;

import java.util.List;
import org.apache.ratis.internal.PrivateFields;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/// Lets a leader start while a member is being promoted or demoted. This class is part of
/// Scheduled-DB; see [ListenerSupport].
///
/// A new leader creates an appender for every voter and every listener of both halves of a joint
/// configuration, and fails on a member that is both. No leader could then ever finish the change.
/// While the appenders are created, such a member is therefore listed only as a voter. The voters
/// stay the same, and Ratis holds its lock and appends nothing meanwhile.
///
/// A group has only one `RoleInfo`, so this class extends the other replacement for it.
final class JointLeaderStart extends LockedElections {
  JointLeaderStart(RaftPeerId id) {
    super(id);
  }

  @Override
  LeaderStateImpl updateLeaderState(RaftServerImpl server) {
    RaftConfigurationImpl actual = server.getRaftConf();
    if (actual.isStable()) {
      return super.updateLeaderState(server);
    }
    replace(
        server,
        RaftConfigurationImpl.newBuilder()
            .setConf(withoutVotingListeners(actual.getConf(), actual))
            .setOldConf(withoutVotingListeners(actual.getOldConf(), actual))
            .setLogEntryIndex(actual.getLogEntryIndex())
            .build());
    try {
      return super.updateLeaderState(server);
    } finally {
      replace(server, actual);
    }
  }

  private static PeerConfiguration withoutVotingListeners(
      PeerConfiguration half, RaftConfigurationImpl joint) {
    List<RaftPeer> listeners =
        half.getPeers(RaftPeerRole.LISTENER).stream()
            .filter(peer -> joint.getPeer(peer.getId(), RaftPeerRole.FOLLOWER) == null)
            .toList();
    return new PeerConfiguration(half.getPeers(RaftPeerRole.FOLLOWER), listeners);
  }

  private static void replace(RaftServerImpl server, RaftConfigurationImpl configuration) {
    Object manager = PrivateFields.get(server.getState(), "configurationManager");
    synchronized (manager) {
      PrivateFields.set(manager, "currentConf", configuration);
    }
  }
}
