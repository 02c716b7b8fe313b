package io.scheduleddb.api.log;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/// One node's view of the cluster at a point in time.
///
/// @param node the name of this node
/// @param peer the peer ID of this node
/// @param leader the peer ID of the leader, or null if there is none
/// @param term the current Raft term
/// @param content the latest digest of this node's content; null until the first digest is computed
/// @param trouble why this node is unhealthy, or null if it is healthy
/// @param hasLeaderContact whether this node leads or has reached a leader recently; stays true
///   during an ordinary election
public record ClusterView(
    String node,
    String peer,
    Role role,
    @Nullable String leader,
    long term,
    long commitIndex,
    long appliedIndex,
    List<Member> members,
    @Nullable Content content,
    @Nullable String trouble,
    boolean hasLeaderContact) {

  /// A digest of the stored state at a log index. It must be identical on every node.
  public record Content(long index, String hash) {}

  /// A node's Raft role.
  public enum Role {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    LISTENER,
    /// The node is not, or not yet, a member of a running cluster.
    NONE
  }

  /// A member of the cluster.
  ///
  /// @param id its peer ID
  /// @param address its Raft address, as `host:port`
  /// @param httpAddress its API address, as `host:port`; null if unknown
  /// @param matchIndex the last log index that it is known to have; -1 unless this node is the
  ///   leader
  /// @param lastContact the time since it last responded; null unless this node is the leader
  public record Member(
      String id,
      String address,
      @Nullable String httpAddress,
      Role role,
      MemberStatus status,
      long matchIndex,
      @Nullable Duration lastContact) {
    /// Returns the member's node name.
    public String node() {
      return Peer.nodeOf(id);
    }

    /// Returns whether this is a voting member.
    public boolean votes() {
      return role != Role.LISTENER && role != Role.NONE;
    }
  }

  public ClusterView {
    members = List.copyOf(members);
  }

  /// Returns the member with the given peer ID, or null.
  public @Nullable Member member(@Nullable String id) {
    return members.stream().filter(each -> each.id().equals(id)).findFirst().orElse(null);
  }

  /// Returns the leader's HTTP address, or null if the leader or its address is unknown.
  public @Nullable String leaderAddress() {
    Member known = member(leader);
    return known == null ? null : known.httpAddress();
  }

  /// Returns the number of voting members.
  public long voters() {
    return members.stream().filter(Member::votes).count();
  }

  /// Returns how many more voters can fail before the cluster lacks a majority, or empty if the
  /// status of a voter is unknown. Only voters that are [up][MemberStatus#UP] count.
  public OptionalInt failureTolerance() {
    List<MemberStatus> voters = members.stream().filter(Member::votes).map(Member::status).toList();
    if (voters.isEmpty() || voters.contains(MemberStatus.UNKNOWN)) {
      return OptionalInt.empty();
    }
    int majority = voters.size() / 2 + 1;
    return OptionalInt.of(Math.max(0, Collections.frequency(voters, MemberStatus.UP) - majority));
  }

  /// Returns how many log entries the slowest member is behind; 0 unless this node is the leader.
  public long lag() {
    return members.stream()
        .filter(each -> each.matchIndex() >= 0)
        .mapToLong(each -> Math.max(0, commitIndex - each.matchIndex()))
        .max()
        .orElse(0);
  }

  /// Returns whether this node is the leader.
  public boolean leads() {
    return role == Role.LEADER;
  }
}
