package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.consensus.codec.EntryCodec;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.InstallMark;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/// Reads committed entries for an archiver. It keeps no state for a reader, so compaction never
/// waits for one. Thread-safe.
public final class CommittedLogReader {
  private final ConsensusOptions options;
  private final RaftNode raft;

  /// Reading an old entry loads its whole segment, so there is one reader at a time.
  private final Semaphore reading = new Semaphore(1);

  public CommittedLogReader(ConsensusOptions options, RaftNode raft) {
    this.options = options;
    this.raft = raft;
  }

  /// See [io.scheduleddb.api.log.Replicator#committedAfter].
  ///
  /// @param linearizableRead returns the applied position after a linearizable read
  public LogChunk read(@Nullable LogPosition after, Supplier<LogPosition> linearizableRead) {
    Instant now = options.clock().instant();
    LogPosition applied = linearizableRead.get();
    if (!raft.isAlone() && !options.clock().isConfirmed()) {
      // A wrong time in the archive would make a restore choose the wrong state.
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "this node's clock isn't known to agree with the cluster's");
    }
    if (after == null || after.equals(applied)) {
      return new LogChunk(options.cluster(), applied, now, List.of());
    }
    if (!reading.tryAcquire()) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, "another archiver is reading the log");
    }
    try {
      RaftLog log = raft.division().getRaftLog();
      requireContinues(log, after, applied);
      return chunk(log, after, applied.index(), now);
    } catch (IOException e) {
      // Compaction can delete a segment while it is being loaded.
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE, "the log can't be read: " + e.getMessage());
    } finally {
      reading.release();
    }
  }

  private void requireContinues(RaftLog log, LogPosition after, LogPosition applied) {
    // Entries up to an installed snapshot can remain on disk, although they were never committed.
    LogPosition installed = new InstallMark(options.raftDirectory()).read();
    if (after.index() < installed.index()) {
      throw compacted(after.index() + 1);
    }
    TermIndex logged =
        after.index() == installed.index()
            ? TermIndex.valueOf(installed.term(), installed.index())
            : log.getTermIndex(after.index());
    if (after.index() >= applied.index() || (logged != null && logged.getTerm() != after.term())) {
      throw new ProblemException(
          Problem.Kind.CONFLICT,
          "the log has no entry %d of term %d; the cluster's data may have been rolled back"
              .formatted(after.index(), after.term()));
    }
  }

  private LogChunk chunk(RaftLog log, LogPosition after, long last, Instant now)
      throws IOException {
    List<LogChunk.Entry> entries = new ArrayList<>();
    Instant newest = Instant.EPOCH;
    long index = after.index();
    for (int bytes = 0;
        index < last && bytes < LogChunk.FULL_BYTES;
        bytes += entries.getLast().bytes()) {
      LogEntryProto logged = log.get(++index);
      if (logged == null) {
        throw compacted(index);
      }
      byte[] data = logged.getStateMachineLogEntry().getLogData().toByteArray();
      entries.add(new LogChunk.Entry(logged.getTerm(), data));
      newest = data.length == 0 ? newest : EntryCodec.time(data);
    }
    Instant time = index == last && now.isAfter(newest) ? now : newest;
    return new LogChunk(options.cluster(), after, time, entries);
  }

  private static ProblemException compacted(long index) {
    return new ProblemException(Problem.Kind.CONFLICT, "entry " + index + " has been compacted");
  }
}
