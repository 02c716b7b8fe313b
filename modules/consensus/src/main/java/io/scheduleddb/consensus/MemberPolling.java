package io.scheduleddb.consensus;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.LeaderClockWatch;
import io.scheduleddb.consensus.leadership.LeaderContact;
import io.scheduleddb.consensus.leadership.Leadership;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import io.scheduleddb.consensus.leadership.SickLeaderWatch;
import io.scheduleddb.consensus.quorum.MemberHealthWatch;
import io.scheduleddb.consensus.quorum.MemberPoll;
import io.scheduleddb.consensus.quorum.MemberPollLoop;
import io.scheduleddb.consensus.quorum.MemberResponses;
import io.scheduleddb.consensus.quorum.MemberStanding;
import io.scheduleddb.consensus.quorum.MemberStatusWatch;
import io.scheduleddb.consensus.quorum.PollQuestion;
import io.scheduleddb.consensus.quorum.PollResponder;
import io.scheduleddb.consensus.quorum.PolledState;
import io.scheduleddb.consensus.quorum.QuorumCheck;
import io.scheduleddb.consensus.quorum.ReadIndex;
import io.scheduleddb.consensus.quorum.VoterClocks;
import io.scheduleddb.consensus.ratis.RaftNode;
import io.scheduleddb.consensus.replication.Proposer;
import io.scheduleddb.consensus.replication.ReplicaCheckTimer;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.jspecify.annotations.Nullable;

/// Connects the parts that poll the other members, answer their polls, and act on the results.
final class MemberPolling {
  private final ConsensusOptions options;
  private final LocalReplica replica;
  private final LeaderContact contact;
  private final MemberResponses responses;
  private final PolledState polled;
  private final VoterClocks clocks;
  private final QuorumCheck quorum;
  private final MemberPoll poll;
  private final MemberStatusWatch statuses;

  MemberPolling(
      ConsensusOptions options,
      LocalReplica replica,
      MemberRoutes routes,
      PeerLink link,
      LeaderContact contact) {
    this.options = options;
    this.replica = replica;
    this.contact = contact;
    RaftServer.Division division = replica.raft.division();
    responses = new MemberResponses(division, replica.formats);
    polled =
        new PolledState(
            replica.clock,
            replica.committed,
            replica.check,
            replica.formats,
            replica.deadlines,
            replica.statuses,
            replica::appliedIndex);
    PollQuestion question =
        new PollQuestion(options, division, polled, replica.gate, replica.capacity);
    clocks = new VoterClocks(options.clock(), replica.gate, responses);
    quorum = new QuorumCheck(division, routes, link, question, responses);
    poll =
        new MemberPoll(
            replica.leadership, replica.fenceWindow, quorum, responses, clocks, replica.check);
    statuses =
        new MemberStatusWatch(
            division, replica.leadership, responses, quorum, replica.capacity, replica.statuses);
  }

  /// See [MemberStatusWatch#current].
  MemberStatus currentStatus(RaftPeerId peer) {
    return statuses.current(peer);
  }

  ReadIndex newReadIndex() {
    return new ReadIndex(
        replica.leadership,
        replica.raft::commitIndex,
        replica::appliedIndex,
        replica.raft::isAlone,
        poll::confirmed,
        quorum::isConfirmedBy);
  }

  PollResponder newResponder(Capacity capacity) {
    return new PollResponder(
        options, replica.raft.division(), polled, capacity, replica.standing, contact);
  }

  private boolean mayLead(RaftPeerId peer) {
    return !statuses.current(peer).isImpaired();
  }

  /// Starts the loop that polls the members and runs the periodic checks.
  ///
  /// @param transfer transfers leadership to a peer, or to the best candidate if it gets null
  MemberPollLoop startLoop(
      Replicator replicator, Proposer proposer, Consumer<@Nullable String> transfer) {
    Leadership leadership = replica.leadership;
    MemberStanding standing = replica.standing;
    RaftNode raft = replica.raft;
    MemberHealthWatch health =
        new MemberHealthWatch(
            raft.division(), leadership, raft::matchIndexes, responses, replica.capacity, standing);
    SickLeaderWatch sickLeader =
        new SickLeaderWatch(
            health::reasonToGiveWay,
            () -> Thread.ofVirtual().name("give-way").start(() -> transfer.accept(null)),
            System::nanoTime);
    LeaderClockWatch leaderClock =
        new LeaderClockWatch(
            leadership, replica.gate, () -> transfer.accept(clocks.closestToMedian(this::mayLead)));
    return new MemberPollLoop(
        leadership,
        List.of(
            health::look,
            statuses::look,
            poll::ask,
            () -> standing.look(replica.committed.index(), leadership.term() != Leadership.NONE),
            () -> proposer.abandonEndedTerms(leadership::term),
            sickLeader::look,
            contact::look,
            replica.requests::expire,
            leaderClock::look,
            new ReplicaCheckTimer(options.pace().check(), replicator)::look),
        replica.fatalErrors);
  }
}
