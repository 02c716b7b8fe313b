package io.scheduleddb.server.archive;

import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.consensus.ArchivedEntries;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.server.process.CommandFailedException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/// Applies an archive's log to a copy of its base. The state machine has no dispatcher, so nothing
/// is delivered.
public final class ArchiveReplay {
  /// The limits of a transaction, which bound the memory of decoded commands and their replies.
  private static final int TRANSACTION_COMMANDS = 512;

  private static final int TRANSACTION_BYTES = 256 << 10;

  private final ClusterArchive archive;
  private final LogChain chain;
  private final Instant until;
  private final Instant time;

  /// Verifies all files that the replay needs.
  ///
  /// @param until null for the latest state
  /// @throws CommandFailedException if the archive lacks that state
  public ArchiveReplay(Path folder, @Nullable Instant until, Consumer<String> warnings) {
    this.until = Objects.requireNonNullElse(until, Instant.MAX);
    archive = ChainSelector.cluster(folder, this.until);
    ClockCorrection ongoing = null;
    for (ClockCorrection correction : ClockCorrection.in(archive)) {
      ClockCorrection.Period period = correction.period(archive);
      if (period.contains(this.until)) {
        throw undatable(period, this.until);
      }
      ongoing = until == null && period.end().equals(Instant.MAX) ? correction : ongoing;
    }
    chain = ChainSelector.select(archive, this.until, warnings);
    if (ongoing != null) {
      warnings.accept(
          "the cluster's clock was set back from %s. The state has every archived write, but those after %s have no reliable time"
              .formatted(ongoing.from(), ongoing.to()));
    }
    time = Collections.min(List.of(chain.reached(), ongoing == null ? this.until : ongoing.to()));
  }

  private static CommandFailedException undatable(ClockCorrection.Period period, Instant until) {
    return ChainSelector.badData(
        "the cluster's clock was set back, so the log doesn't show which writes were made before --until %s. The latest usable time is %s; to restore that state, use --until %2$s. For a later state, %somit --until"
            .formatted(
                until,
                period.start(),
                period.end().equals(Instant.MAX)
                    ? ""
                    : "use a time from " + period.end() + ", or "));
  }

  /// Returns the replay of the same cluster's latest state.
  ///
  /// @throws CommandFailedException if the archive lacks that state
  public ArchiveReplay latest() {
    return new ArchiveReplay(archive.path(), null, _ -> {});
  }

  public Path base() {
    return chain.base().path();
  }

  /// Returns the time up to which the replay gives every acknowledged write.
  public Instant time() {
    return time;
  }

  /// @param store a store with the content of [#base]
  /// @param progress receives the percentage that is done, before each file
  public void applyTo(JobStore store, SchedulerOptions options, IntConsumer progress) {
    long first = chain.base().last();
    Instant usable = chain.base().time();
    for (ArchiveFile file : chain.files()) {
      progress.accept(
          (int) (100 * (store.applied().index() - first) / (chain.lastIndex() - first)));
      try {
        if (!apply(file.readLog(chain.contents().label().cluster()), store, options)) {
          return;
        }
      } catch (UnusableFileException | UnreadableMessageException e) {
        throw ChainSelector.badData(
            "%s can't be replayed: %s. The latest usable time is %s"
                .formatted(file.path(), e.getMessage(), usable));
      }
      usable = file.time().isAfter(usable) ? file.time() : usable;
    }
  }

  /// Returns false if the chunk has an entry that is later than `until`.
  private boolean apply(LogChunk chunk, JobStore store, SchedulerOptions options) {
    // A state machine collects messages for its dispatcher, so it must be short-lived.
    StateMachine stateMachine = BackupRestorer.stateMachine(options, store);
    while (store.applied().index() < chunk.last().index()) {
      List<LogEntry> entries = transaction(chunk, store.applied().index() + 1);
      if (entries.isEmpty()) {
        return false;
      }
      stateMachine.apply(entries);
    }
    return true;
  }

  private List<LogEntry> transaction(LogChunk chunk, long first) {
    List<LogEntry> entries = new ArrayList<>();
    int commands = 0;
    int bytes = 0;
    for (long index = first;
        index <= chunk.last().index()
            && commands < TRANSACTION_COMMANDS
            && bytes < TRANSACTION_BYTES;
        index++) {
      LogChunk.Entry encoded = chunk.entries().get((int) (index - chunk.after().index() - 1));
      LogEntry entry = ArchivedEntries.decode(index, encoded);
      if (entry.time().isAfter(until)) {
        break;
      }
      entries.add(entry);
      commands += entry.commands().size();
      bytes += encoded.bytes();
    }
    return entries;
  }
}
