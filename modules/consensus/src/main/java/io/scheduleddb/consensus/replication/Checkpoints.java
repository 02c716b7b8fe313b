package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.LogExtent;

/// Keeps the log short: after so many entries or bytes the state machine makes durable what it has,
/// and the log up to there is dropped. Counting begins with what the log holds at the start, so
/// that a node that is restarted often cuts its log too. Only on the thread that applies.
public final class Checkpoints {
  /// The most log that is kept after a cut, for nodes that were briefly away.
  private static final long KEPT_BYTES = 32 << 20;

  /// Under disk pressure the log is cut after this many bytes, and one segment is kept.
  private static final long PRESSURE_BYTES = 8 << 20;

  private final ConsensusOptions.Limits limits;
  private final StateMachine stateMachine;
  private final Capacity capacity;
  private final Cut cut;
  private long entries;
  private long bytes;
  private boolean hadPressure;

  /// Drops the start of the log.
  public interface Cut {
    /// Drops the log up to `index` at most, keeping up to `keptBytes` of its newest entries.
    void upTo(long index, long keptBytes);
  }

  /// @param capacity of this node's disk
  public Checkpoints(
      ConsensusOptions.Limits limits,
      StateMachine stateMachine,
      LogExtent log,
      Capacity capacity,
      Cut cut) {
    this.limits = limits;
    this.stateMachine = stateMachine;
    this.capacity = capacity;
    this.cut = cut;
    this.entries = log.entries();
    this.bytes = log.bytes();
  }

  /// Counts newly applied entries, and cuts the log if it is due.
  void applied(int moreEntries, long moreBytes) {
    entries += moreEntries;
    bytes += moreBytes;
    boolean pressure = capacity.isUnderPressure() || capacity.shortage() != null;
    boolean early = pressure && (!hadPressure || bytes >= PRESSURE_BYTES);
    hadPressure = pressure;
    if (early || entries >= limits.checkpointEntries() || bytes >= limits.checkpointBytes()) {
      entries = 0;
      bytes = 0;
      cut.upTo(stateMachine.checkpoint().index(), pressure ? PRESSURE_BYTES : KEPT_BYTES);
    }
  }
}
