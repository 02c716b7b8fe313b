package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.ClockGate;
import java.time.Instant;
import org.apache.ratis.server.RaftServer;

/// Builds the leader's poll request, which also carries the time, the commit index and the members'
/// statuses. [PollResponder] handles it. Thread-safe.
public final class PollQuestion {
  private final ConsensusOptions options;
  private final RaftServer.Division division;
  private final PolledState state;
  private final ClockGate gate;
  private final VoterCapacity capacity;

  public PollQuestion(
      ConsensusOptions options,
      RaftServer.Division division,
      PolledState state,
      ClockGate gate,
      VoterCapacity capacity) {
    this.options = options;
    this.division = division;
    this.state = state;
    this.gate = gate;
    this.capacity = capacity;
  }

  /// Encodes the poll request for `term`. Also records the commit index that it sends in this
  /// node's own [KnownCommitIndex].
  byte[] write(long term) {
    long index = division.getRaftLog().getLastCommittedIndex();
    state.committed().observe(index);
    return PeerMessages.write(
        new PeerMessages.Pulse(
            options.cluster().toString(),
            term,
            options.self().id(),
            options.self().httpAddress(),
            state.replicaCheck().majority(),
            state.stamps().newest(),
            Instant.ofEpochMilli(gate.agrees(term) ? options.clock().millis() : 0),
            index,
            new PeerMessages.Formats(LogFormat.NEWEST, state.formats().used()),
            state.deadlines().now(),
            capacity.room(),
            state.statuses().in(term)));
  }
}
