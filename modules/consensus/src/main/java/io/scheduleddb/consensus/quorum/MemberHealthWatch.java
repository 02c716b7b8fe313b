package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.leadership.IndexHistory;
import io.scheduleddb.consensus.leadership.Leadership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Compares the members with each other on the leader, twice a second. It updates the
/// [VoterCapacity], and finds out whether the others would do better without this leader. Not
/// thread-safe.
public final class MemberHealthWatch {
  /// A member is caught up if it has the entries that were committed this long ago.
  static final Duration MAX_LAG = Duration.ofSeconds(5);

  /// The time that the members get to answer a new leader.
  private static final Duration FIRST_RESPONSES = Duration.ofSeconds(1);

  /// How much longer than a majority of the others the leader may take to sync an entry.
  private static final Duration MAX_SYNC_LAG = Duration.ofMillis(400);

  private final RaftServer.Division division;
  private final Leadership leadership;
  private final Supplier<Map<String, Long>> matchIndexes;
  private final MemberResponses responses;
  private final VoterCapacity capacity;
  private final MemberStanding standing;
  private final IndexHistory commits = new IndexHistory(MAX_LAG);
  private final IndexHistory syncedByOthers = new IndexHistory(MAX_SYNC_LAG);
  private long inheritedUntilNanos = System.nanoTime();
  private long term = Leadership.NONE;
  private @Nullable String reasonToGiveWay;

  /// @param matchIndexes supplies the last index of each follower that responds over Raft
  public MemberHealthWatch(
      RaftServer.Division division,
      Leadership leadership,
      Supplier<Map<String, Long>> matchIndexes,
      MemberResponses responses,
      VoterCapacity capacity,
      MemberStanding standing) {
    this.division = division;
    this.leadership = leadership;
    this.matchIndexes = matchIndexes;
    this.responses = responses;
    this.capacity = capacity;
    this.standing = standing;
  }

  public void look() {
    long now = System.nanoTime();
    long dueIndex = commits.advance(division.getRaftLog().getLastCommittedIndex(), now);
    if (term != leadership.term()) {
      term = leadership.term();
      capacity.forget();
      if (term != Leadership.NONE && !standing.room().excluded().isEmpty()) {
        capacity.inherit(standing.room());
        inheritedUntilNanos = now + FIRST_RESPONSES.toNanos();
      }
    }
    reasonToGiveWay = null;
    RaftConfiguration members = division.getRaftConf();
    if (term == Leadership.NONE || now - inheritedUntilNanos < 0) {
      return;
    }
    Map<String, Long> matched = matchIndexes.get();
    int voters = members.getCurrentPeers().size();
    // A change of the voters needs two majorities, so it may need any of them.
    int quorum = members.getPreviousPeers().isEmpty() ? voters / 2 + 1 : voters;
    capacity.update(disks(members, matched, dueIndex), quorum);
    standing.observe(capacity.room());
    reasonToGiveWay = weakness(members.getCurrentPeers(), matched, quorum, now);
  }

  private List<MemberDisk> disks(
      RaftConfiguration members, Map<String, Long> matched, long dueIndex) {
    List<MemberDisk> disks = new ArrayList<>();
    for (RaftPeerRole role : List.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)) {
      boolean votes = role == RaftPeerRole.FOLLOWER;
      Map<RaftPeerId, MemberResponses.Response> latest =
          responses.of(members.getCurrentPeers(role));
      for (RaftPeer member : members.getCurrentPeers(role)) {
        String peer = member.getId().toString();
        MemberResponses.Response response = latest.get(member.getId());
        Long index = matched.get(peer);
        if (response != null) {
          disks.add(
              MemberDisk.of(
                  response.pulse(), votes, index != null && index >= Math.max(0, dueIndex)));
        }
      }
    }
    return disks;
  }

  private @Nullable String weakness(
      Collection<RaftPeer> voters, Map<String, Long> matched, int quorum, long now) {
    List<Long> indexes =
        voters.stream()
            .map(each -> each.getId().toString())
            .filter(this::mayLead)
            .flatMap(peer -> Stream.ofNullable(matched.get(peer)))
            .sorted(Comparator.reverseOrder())
            .toList();
    if (indexes.size() < quorum) {
      return null;
    }
    if (!mayLead(division.getId().toString())) {
      return "it is short of disk space";
    }
    // Ratis commits nothing that the leader itself hasn't synced.
    if (division.getRaftLog().getFlushIndex()
        < syncedByOthers.advance(indexes.get(quorum - 1), now)) {
      return "its disk is much slower than those of the others";
    }
    long linked =
        responses.of(voters).values().stream().filter(each -> !each.pulse().lacksContact()).count();
    return linked + 1 < quorum
        ? "its HTTP link to a majority doesn't work in both directions"
        : null;
  }

  /// Returns why a majority of the others would do better without this leader at the moment, or
  /// null.
  public @Nullable String reasonToGiveWay() {
    return reasonToGiveWay;
  }

  private boolean mayLead(String peer) {
    return !capacity.room().excluded().contains(peer);
  }
}
