package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Member;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.leadership.KnownMemberStatuses;
import io.scheduleddb.consensus.leadership.LeaderContact;
import io.scheduleddb.consensus.replication.LogApplier;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Describes the cluster as this node sees it, from Ratis' in-memory state. Thread-safe.
public final class ClusterViews {
  private final RaftNode raft;
  private final LogApplier applier;
  private final NodeTrouble nodeTrouble;
  private final RemovalSignal removal;
  private final KnownCommitIndex committed;
  private final ReplicaCheck replicaCheck;
  private final LeaderContact contact;
  private final KnownMemberStatuses statuses;

  public ClusterViews(
      RaftNode raft,
      LogApplier applier,
      KnownCommitIndex committed,
      NodeTrouble nodeTrouble,
      RemovalSignal removal,
      ReplicaCheck replicaCheck,
      LeaderContact contact,
      KnownMemberStatuses statuses) {
    this.statuses = statuses;
    this.contact = contact;
    this.raft = raft;
    this.applier = applier;
    this.committed = committed;
    this.nodeTrouble = nodeTrouble;
    this.removal = removal;
    this.replicaCheck = replicaCheck;
  }

  private ClusterView.@Nullable Content content() {
    PeerMessages.Content latest = replicaCheck.latest();
    // Show only the part of the digest that every release computes, so that all nodes of a
    // mixed-version cluster show the same value.
    String shown = latest.hash().split("-", 2)[0];
    return latest.index() == 0 ? null : new ClusterView.Content(latest.index(), shown);
  }

  public ClusterView now() {
    RaftServer.Division division = raft.division();
    DivisionInfo info = division.getInfo();
    String noContact = contact.trouble();
    // A listener has no election timeout, so Ratis remembers a dead leader.
    RaftPeerId leader = info.isListener() && noContact != null ? null : info.getLeaderId();
    return new ClusterView(
        Peer.nodeOf(division.getId().toString()),
        division.getId().toString(),
        isMember(division) ? role(info.getCurrentRole()) : Role.NONE,
        leader == null ? null : leader.toString(),
        info.getCurrentTerm(),
        Math.max(division.getRaftLog().getLastCommittedIndex(), committed.index()),
        applier.applied().index(),
        members(division, info, leader == null ? Map.of() : statuses.in(info.getCurrentTerm())),
        content(),
        nodeTrouble.find(info, noContact),
        noContact == null);
  }

  private boolean isMember(RaftServer.Division division) {
    return !removal.hasHappened()
        && division
                .getRaftConf()
                .getPeer(division.getId(), RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
            != null;
  }

  private List<Member> members(
      RaftServer.Division division, DivisionInfo info, Map<String, MemberStatus> reported) {
    Map<String, FollowerProgress.Known> followers = FollowerProgress.of(info);
    RaftConfiguration now = division.getRaftConf();
    List<RaftPeer> peers = new ArrayList<>(now.getAllPeers(RaftPeerRole.FOLLOWER));
    now.getAllPeers(RaftPeerRole.LISTENER).stream()
        .filter(each -> peers.stream().noneMatch(voter -> voter.getId().equals(each.getId())))
        .forEach(peers::add);
    return peers.stream().map(peer -> member(division, info, peer, followers, reported)).toList();
  }

  private Member member(
      RaftServer.Division division,
      DivisionInfo info,
      RaftPeer peer,
      Map<String, FollowerProgress.Known> followers,
      Map<String, MemberStatus> reported) {
    String id = peer.getId().toString();
    FollowerProgress.Known known = followers.get(id);
    boolean self = peer.getId().equals(division.getId());
    if (self && info.isLeader()) {
      known = new FollowerProgress.Known(division.getRaftLog().getFlushIndex(), Duration.ZERO);
    }
    MemberStatus status = reported.getOrDefault(id, MemberStatus.UNKNOWN);
    String http = peer.getClientAddress();
    return new Member(
        id,
        peer.getAddress(),
        http == null || http.isEmpty() ? null : http,
        self ? role(info.getCurrentRole()) : roleOf(peer, info.getLeaderId()),
        // A node that has just restarted hears from the leader before the leader hears from it.
        self && status == MemberStatus.DOWN ? MemberStatus.UNKNOWN : status,
        known == null ? -1 : known.matchIndex(),
        known == null ? null : known.lastContact());
  }

  private static Role roleOf(RaftPeer peer, @Nullable RaftPeerId leader) {
    return peer.getId().equals(leader) ? Role.LEADER : role(peer.getStartupRole());
  }

  private static Role role(RaftPeerRole role) {
    return switch (role) {
      case LEADER -> Role.LEADER;
      case FOLLOWER -> Role.FOLLOWER;
      case CANDIDATE -> Role.CANDIDATE;
      case LISTENER -> Role.LISTENER;
      case UNRECOGNIZED -> Role.NONE;
    };
  }
}
