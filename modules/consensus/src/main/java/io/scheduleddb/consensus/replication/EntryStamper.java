package io.scheduleddb.consensus.replication;

import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.Leadership;
import java.time.Instant;
import java.util.function.LongSupplier;

/// Supplies the metadata of each entry: its timestamp, the term in which it is proposed, the log
/// format and the commit index. Thread-safe.
public final class EntryStamper {
  private final EntryClock clock;
  private final ClockGate gate;
  private final Leadership leadership;
  private final FormatNegotiation formats;
  private final LongSupplier committed;

  /// @param committed supplies the commit index
  public EntryStamper(
      EntryClock clock,
      ClockGate gate,
      Leadership leadership,
      FormatNegotiation formats,
      LongSupplier committed) {
    this.clock = clock;
    this.gate = gate;
    this.leadership = leadership;
    this.formats = formats;
    this.committed = committed;
  }

  /// Records an entry from any leader, so that no later entry gets an earlier time or older format.
  public void observe(EntryCodec.Content entry) {
    clock.observe(entry.time());
    formats.observe(entry.format());
  }

  /// Returns the newest timestamp that was issued or seen.
  public Instant newest() {
    return clock.newest();
  }

  /// Begins the next entry. On the leader, waits until the clock is trusted. On any other node, the
  /// entry's term is [Leadership#NONE].
  ProposalBatch.Builder begin() throws InterruptedException {
    long term = gate.await(leadership);
    Instant time = term == Leadership.NONE ? clock.newest() : clock.stamp();
    return builder(time, term);
  }

  /// Returns an entry without commands. It reuses the newest timestamp, so a leader may append it
  /// even if its clock is skewed.
  public ProposalBatch empty() {
    return builder(clock.newest(), leadership.term()).build();
  }

  private ProposalBatch.Builder builder(Instant time, long term) {
    return new ProposalBatch.Builder(time, term, formats.next(), committed.getAsLong());
  }
}
