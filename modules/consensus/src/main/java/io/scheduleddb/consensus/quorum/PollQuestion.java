package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.leadership.CommandDeadlines;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.time.Instant;
import org.apache.ratis.server.RaftServer;

/// Builds the leader's poll request, which also carries the time and the commit index.
/// [PollResponder] handles it. Thread-safe.
public final class PollQuestion {
  private final ConsensusOptions options;
  private final RaftServer.Division division;
  private final ClockGate gate;
  private final EntryClock stamps;
  private final KnownCommitIndex committed;
  private final ReplicaCheck replicaCheck;
  private final FormatNegotiation formats;
  private final CommandDeadlines deadlines;
  private final VoterCapacity capacity;

  public PollQuestion(
      ConsensusOptions options,
      RaftServer.Division division,
      ClockGate gate,
      EntryClock stamps,
      KnownCommitIndex committed,
      ReplicaCheck replicaCheck,
      FormatNegotiation formats,
      CommandDeadlines deadlines,
      VoterCapacity capacity) {
    this.options = options;
    this.division = division;
    this.gate = gate;
    this.stamps = stamps;
    this.committed = committed;
    this.replicaCheck = replicaCheck;
    this.formats = formats;
    this.deadlines = deadlines;
    this.capacity = capacity;
  }

  /// Encodes the poll request for `term`. Also records the commit index that it sends in this
  /// node's own [KnownCommitIndex].
  byte[] write(long term) {
    long index = division.getRaftLog().getLastCommittedIndex();
    committed.observe(index);
    return PeerMessages.write(
        new PeerMessages.Pulse(
            options.cluster().toString(),
            term,
            options.self().id(),
            options.self().httpAddress(),
            replicaCheck.majority(),
            stamps.newest(),
            Instant.ofEpochMilli(gate.agrees(term) ? options.clock().millis() : 0),
            index,
            new PeerMessages.Formats(LogFormat.NEWEST, formats.used()),
            deadlines.now(),
            capacity.room()));
  }
}
