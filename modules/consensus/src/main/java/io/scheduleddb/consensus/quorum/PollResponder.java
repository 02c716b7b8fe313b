package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.Pulse;
import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.LeaderContact;
import java.time.Instant;
import org.apache.ratis.server.RaftServer;

/// Responds to a leader's [PollQuestion] and records the leader's state that the request contains.
/// Thread-safe.
public final class PollResponder {
  private final ConsensusOptions options;
  private final RaftServer.Division division;
  private final PolledState state;
  private final Capacity capacity;
  private final MemberStanding standing;
  private final LeaderContact contact;

  public PollResponder(
      ConsensusOptions options,
      RaftServer.Division division,
      PolledState state,
      Capacity capacity,
      MemberStanding standing,
      LeaderContact contact) {
    this.options = options;
    this.division = division;
    this.state = state;
    this.capacity = capacity;
    this.standing = standing;
    this.contact = contact;
  }

  /// Returns this node's response. Records the leader's state only if the terms match.
  PulseResponse respond(Pulse question) {
    ClusterClock clock = options.clock();
    long term = division.getInfo().getCurrentTerm();
    if (question.term() == term) {
      learn(question);
    }
    return new PulseResponse(
        options.self().id(),
        term,
        Instant.ofEpochMilli(clock.wall().toEpochMilli()),
        capacity.shortage(),
        state.replicaCheck().latest(),
        LogFormat.NEWEST,
        capacity.isUnderPressure(),
        capacity.headroom(),
        (int) Math.ceil(1000 * capacity.limitUsage()),
        contact.trouble() != null,
        state.appliedIndex().getAsLong());
  }

  private void learn(Pulse question) {
    state.deadlines().observe(question.term(), question.nanos());
    standing.observe(question.room());
    state.statuses().observe(question.term(), question.statuses());
    state.replicaCheck().agreed(question.agreed());
    // A node that has installed a snapshot hasn't seen the newest entry's timestamp, so take it
    // from the poll.
    state.stamps().observe(question.stamp());
    state.committed().observe(question.committed());
    state.formats().leads(question.term(), question.formats().reads());
    state.formats().observe(question.formats().used());
    if (!question.time().equals(Instant.EPOCH)) {
      options.clock().adoptLeaderTime(question.time());
    }
  }
}
