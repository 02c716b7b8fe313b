package io.scheduleddb.consensus.leadership;

import io.scheduleddb.api.log.Peer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// The members' addresses and the current leader with its clock, as known to this node.
/// Thread-safe.
public final class MemberRoutes {
  private final RaftServer.Division division;
  private final CommandDeadlines deadlines;
  private final Map<RaftPeerId, String> learned = new ConcurrentHashMap<>();

  public MemberRoutes(RaftServer.Division division, CommandDeadlines deadlines) {
    this.deadlines = deadlines;
    this.division = division;
  }

  /// The leader of `term` and its HTTP address.
  ///
  /// @param node its node name
  public record Leader(long term, String node, String address) {}

  public CommandDeadlines deadlines() {
    return deadlines;
  }

  /// Returns this node's peer ID.
  public String self() {
    return division.getId().toString();
  }

  /// Returns the leader that this node follows, or null if none is known or this node leads.
  public @Nullable Leader leader() {
    DivisionInfo info = division.getInfo();
    // Read the term before the leader. If both change in between, the new leader rejects the
    // request because of its old term.
    long term = info.getCurrentTerm();
    RaftPeerId leader = info.getLeaderId();
    String address = leader == null || leader.equals(division.getId()) ? null : address(leader);
    return address == null ? null : new Leader(term, Peer.nodeOf(String.valueOf(leader)), address);
  }

  /// Returns the Raft address of a member, or null if `id` isn't a member.
  public @Nullable String raftAddress(RaftPeerId id) {
    RaftPeer peer = member(id);
    return peer == null ? null : peer.getAddress();
  }

  private @Nullable RaftPeer member(RaftPeerId id) {
    return division.getRaftConf().getPeer(id, RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER);
  }

  /// Returns the HTTP address of a member, or null if it is unknown.
  public @Nullable String address(RaftPeerId id) {
    RaftPeer peer = member(id);
    String stored = peer == null ? null : peer.getClientAddress();
    return stored == null || stored.isEmpty() ? learned.get(id) : stored;
  }

  /// Records the HTTP address that a member reported for itself. It is used only if the Raft
  /// configuration has no HTTP address for that member.
  public void learn(String id, String address) {
    if (!id.isEmpty() && !address.isEmpty()) {
      learned.put(RaftPeerId.valueOf(id), address);
    }
  }
}
