package io.scheduleddb.server.archive;

import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.BackupFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A verified base, and the log files that continue it without a gap. This is the only definition
/// of what can be restored, for the archiver as well as for a restore.
final class LogChain {
  /// How much older than a base's label its first log file can be, allowing for skewed clocks.
  private static final Duration LOOK_BACK = Duration.ofHours(1);

  private static final int MAX_WARNINGS = 10;

  private final ArchiveFile base;
  private final BackupFormat.Contents contents;
  private final List<ArchiveFile> files = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private int omittedWarnings;
  private LogPosition position;
  private LogChunk.@Nullable Entry lastEntry;
  private Instant reached;
  private Instant previousName = Instant.EPOCH;
  private @Nullable String defect;

  /// Verifies the files up to `until`, or up to the first defect.
  ///
  /// @throws UnusableFileException if the base itself is unusable
  LogChain(ClusterArchive archive, ArchiveFile base, Instant until) throws UnusableFileException {
    this.base = base;
    contents = base.readBase(archive.cluster());
    position = contents.position();
    reached = contents.label().createdAt();
    Instant since = reached.minus(LOOK_BACK);
    // After a rollback of the cluster's volumes, older files have other entries at these indexes.
    Instant start =
        archive
            .logs(since)
            .takeWhile(file -> !file.time().isAfter(base.time()))
            .filter(file -> file.after() <= base.last())
            .map(ArchiveFile::time)
            .reduce(since, (_, later) -> later);
    Iterator<ArchiveFile> logs =
        archive
            .logs(start)
            .filter(file -> !file.time().isBefore(start))
            .filter(file -> file.last() > base.last() || file.time().isAfter(base.time()))
            .iterator();
    try {
      while (reached.isBefore(until) && logs.hasNext()) {
        add(logs.next());
      }
    } catch (UnusableFileException e) {
      defect = e.getMessage();
    }
  }

  private void add(ArchiveFile file) throws UnusableFileException {
    boolean isDated = !ClockCorrection.isHeld(previousName, file.time());
    previousName = file.time();
    LogChunk chunk;
    try {
      chunk = file.readLog(contents.label().cluster());
    } catch (UnusableFileException e) {
      // A stray or empty file loses nothing, which the next file shows by continuing the chain.
      if (file.last() > position.index() && defect == null) {
        defect = e.getMessage();
      }
      if (warnings.size() < MAX_WARNINGS) {
        warnings.add(e.getMessage() + "; the restore doesn't need this file");
      } else {
        omittedWarnings++;
      }
      return;
    }
    if (file.after() > position.index()) {
      String gap =
          "the archive has a gap: the entries %d to %d are missing before %s"
              .formatted(position.index() + 1, file.after(), file.path());
      throw new UnusableFileException(Objects.requireNonNullElse(defect, gap));
    }
    if (file.last() < position.index()) {
      return;
    }
    if (!continues(chunk)) {
      throw new UnusableFileException(
          "%s has another entry at index %d than the files before it; the cluster's data may have been rolled back"
              .formatted(file.path(), position.index()));
    }
    if (file.last() > position.index()) {
      files.add(file);
      position = chunk.last();
      lastEntry = chunk.entries().getLast();
    }
    defect = null;
    reached = isDated && file.time().isAfter(reached) ? file.time() : reached;
  }

  private boolean continues(LogChunk chunk) {
    int overlap = (int) (position.index() - chunk.after().index());
    if (overlap == 0) {
      return chunk.after().equals(position);
    }
    LogChunk.Entry same = chunk.entries().get(overlap - 1);
    return lastEntry == null ? same.term() == position.term() : same.matches(lastEntry);
  }

  ArchiveFile base() {
    return base;
  }

  BackupFormat.Contents contents() {
    return contents;
  }

  /// Returns the log files that have entries after the base. They can overlap.
  List<ArchiveFile> files() {
    return files;
  }

  long lastIndex() {
    return position.index();
  }

  /// Returns the time up to which the chain has every acknowledged write.
  Instant reached() {
    return reached;
  }

  /// Returns the latest value of `--until` that this chain satisfies.
  Instant latestUsable() {
    return reached.isAfter(base.time()) ? reached : base.time();
  }

  /// Returns why the chain ends early, or null if it doesn't.
  @Nullable String defect() {
    return defect;
  }

  List<String> warnings() {
    List<String> all = new ArrayList<>(warnings);
    if (omittedWarnings > 0) {
      all.add("further warnings were omitted: " + omittedWarnings);
    }
    return all;
  }
}
