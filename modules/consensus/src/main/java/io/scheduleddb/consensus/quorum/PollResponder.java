package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.Pulse;
import io.scheduleddb.consensus.codec.PeerMessages.PulseAnswer;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.KnownCommitIndex;
import io.scheduleddb.consensus.replication.ReplicaCheck;
import java.time.Instant;
import org.apache.ratis.server.RaftServer;

/// Answers the [PollQuestion] of a leader, and learns what it tells. Any thread.
public final class PollResponder {
  private final ConsensusOptions options;
  private final RaftServer.Division division;
  private final EntryClock stamps;
  private final KnownCommitIndex committed;
  private final ReplicaCheck contents;
  private final Capacity capacity;
  private final FormatNegotiation formats;

  public PollResponder(
      ConsensusOptions options,
      RaftServer.Division division,
      EntryClock stamps,
      KnownCommitIndex committed,
      ReplicaCheck contents,
      Capacity capacity,
      FormatNegotiation formats) {
    this.options = options;
    this.division = division;
    this.stamps = stamps;
    this.committed = committed;
    this.contents = contents;
    this.capacity = capacity;
    this.formats = formats;
  }

  /// What a leader of an earlier term tells doesn't count.
  PulseAnswer answer(Pulse question) {
    ClusterClock clock = options.clock();
    long term = division.getInfo().getCurrentTerm();
    if (question.term() == term) {
      learn(question);
    }
    return new PulseAnswer(
        options.self().id(),
        term,
        Instant.ofEpochMilli(clock.wall().toEpochMilli()),
        capacity.shortage(),
        contents.latest(),
        LogFormat.NEWEST,
        capacity.isUnderPressure());
  }

  private void learn(Pulse question) {
    contents.agreed(question.agreed());
    // A store that was taken over doesn't tell it.
    stamps.saw(question.stamp());
    committed.saw(question.committed());
    formats.leads(question.term(), question.formats().reads());
    formats.saw(question.formats().used());
    if (!question.time().equals(Instant.EPOCH)) {
      options.clock().told(question.time());
    }
  }
}
