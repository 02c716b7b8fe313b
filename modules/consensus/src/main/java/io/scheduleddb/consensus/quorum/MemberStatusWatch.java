package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.consensus.leadership.KnownMemberStatuses;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.quorum.MemberStatusRules.Observation;
import io.scheduleddb.consensus.ratis.FollowerProgress;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Collects what the leader knows about each member, from Ratis and from the poll, and records the
/// decision of the [MemberStatusRules]. Thread-safe.
public final class MemberStatusWatch {
  private final RaftServer.Division division;
  private final Leadership leadership;
  private final MemberResponses responses;
  private final QuorumCheck quorum;
  private final VoterCapacity capacity;
  private final KnownMemberStatuses statuses;
  private final MemberStatusRules rules = new MemberStatusRules(System::nanoTime);

  public MemberStatusWatch(
      RaftServer.Division division,
      Leadership leadership,
      MemberResponses responses,
      QuorumCheck quorum,
      VoterCapacity capacity,
      KnownMemberStatuses statuses) {
    this.division = division;
    this.leadership = leadership;
    this.responses = responses;
    this.quorum = quorum;
    this.capacity = capacity;
    this.statuses = statuses;
  }

  /// Updates the statuses if this node is the leader. Called before each poll, which carries them.
  public void look() {
    long term = leadership.term();
    Map<String, MemberStatus> decided = decide(term);
    if (term != Leadership.NONE) {
      statuses.observe(term, decided);
    }
  }

  /// Returns a member's status as of now. A member that was behind in its last response is polled
  /// again, which blocks for at most a second.
  public MemberStatus current(RaftPeerId peer) {
    long term = leadership.term();
    if (decide(term).get(peer.toString()) == MemberStatus.BEHIND) {
      quorum.poll(peer, term).exceptionally(_ -> null).join();
    }
    return decide(term).getOrDefault(peer.toString(), MemberStatus.UNKNOWN);
  }

  private Map<String, MemberStatus> decide(long term) {
    return rules.decide(
        term,
        division.getRaftLog().getLastCommittedIndex(),
        term == Leadership.NONE ? List.of() : observeAll());
  }

  private List<Observation> observeAll() {
    RaftConfiguration members = division.getRaftConf();
    Map<String, FollowerProgress.Known> followers = FollowerProgress.of(division.getInfo());
    return Stream.of(RaftPeerRole.FOLLOWER, RaftPeerRole.LISTENER)
        .flatMap(role -> members.getAllPeers(role).stream())
        .map(RaftPeer::getId)
        .distinct()
        .map(id -> observe(id, members.getPeer(id) != null, followers.get(id.toString())))
        .toList();
  }

  private Observation observe(RaftPeerId id, boolean votes, FollowerProgress.@Nullable Known raft) {
    String peer = id.toString();
    boolean isLowOnDisk = capacity.room().excluded().contains(peer);
    if (id.equals(division.getId())) {
      return new Observation(peer, votes, Duration.ZERO, Long.MAX_VALUE, isLowOnDisk);
    }
    MemberResponses.Contact link = responses.lastContact(id);
    if (link == null || raft == null || !hasResponded(raft)) {
      return new Observation(peer, votes, null, -1, isLowOnDisk);
    }
    Duration silence = Collections.max(List.of(link.age(), raft.lastContact()));
    long applied = link.applied() < 0 ? commitIndex(id) : link.applied();
    return new Observation(peer, votes, silence, applied, isLowOnDisk);
  }

  /// Ratis counts a follower's silence from the election, so recent contact alone proves nothing at
  /// first. Later it does, which covers a follower that has yet to acknowledge an entry.
  private boolean hasResponded(FollowerProgress.Known raft) {
    long ledMillis = division.getInfo().getRoleInfoProto().getRoleElapsedTimeMs();
    return raft.matchIndex() >= 0 || ledMillis > MemberStatusRules.MAX_SILENCE.toMillis();
  }

  /// Returns the commit index that a member has reported over Raft. It stands in for the applied
  /// index, which releases before 2.0 don't report.
  private long commitIndex(RaftPeerId id) {
    return division.getCommitInfos().stream()
        .filter(each -> each.getServer().getId().equals(id.toByteString()))
        .mapToLong(CommitInfoProto::getCommitIndex)
        .max()
        .orElse(-1);
  }
}
