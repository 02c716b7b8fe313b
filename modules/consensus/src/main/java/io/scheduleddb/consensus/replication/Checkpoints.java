package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.LogExtent;

/// Keeps the log short. After a configured number of entries or bytes, the state machine makes its
/// state durable and the log up to that position is dropped. At startup, the counts are set to the
/// size of the existing log, so that frequent restarts can't prevent compaction. Confined to the
/// applier thread.
public final class Checkpoints {
  /// The maximum size of the log that compaction keeps for nodes that were briefly down.
  private static final long KEPT_BYTES = 32 << 20;

  /// Beyond the limit, a segment is dropped soon after the next one is full, because the log's
  /// variation in size takes headroom.
  private static final long SHORTAGE_BYTES = 1 << 20;

  private final ConsensusOptions.Limits limits;
  private final long segmentBytes;
  private final StateMachine stateMachine;
  private final Capacity capacity;
  private final Cut cut;
  private long entries;
  private long bytes;
  private boolean hadPressure;

  /// Drops the start of the log.
  public interface Cut {
    /// Drops entries up to and including `index`, but may keep up to `keptBytes` of the newest
    /// entries.
    void upTo(long index, long keptBytes);
  }

  /// @param segmentBytes under disk pressure, the log is compacted after each segment, and one is
  ///   kept
  /// @param capacity the capacity of this node's disk
  public Checkpoints(
      ConsensusOptions.Limits limits,
      long segmentBytes,
      StateMachine stateMachine,
      LogExtent log,
      Capacity capacity,
      Cut cut) {
    this.limits = limits;
    this.segmentBytes = segmentBytes;
    this.stateMachine = stateMachine;
    this.capacity = capacity;
    this.cut = cut;
    this.entries = log.entries();
    this.bytes = log.bytes();
  }

  /// Counts newly applied entries, and compacts the log if that is due.
  void applied(int moreEntries, long moreBytes) {
    entries += moreEntries;
    bytes += moreBytes;
    boolean isShort = capacity.shortage() != null;
    boolean pressure = capacity.isNearlyFull() || isShort;
    boolean early =
        pressure && (!hadPressure || bytes >= (isShort ? SHORTAGE_BYTES : segmentBytes));
    hadPressure = pressure;
    if (early || entries >= limits.checkpointEntries() || bytes >= limits.checkpointBytes()) {
      entries = 0;
      bytes = 0;
      cut.upTo(stateMachine.checkpoint().index(), pressure ? segmentBytes : KEPT_BYTES);
    }
  }
}
