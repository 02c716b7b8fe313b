package io.scheduleddb.consensus.logfile;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// Durably records the position of the last installed snapshot, which is either a copy of another
/// node's store or a checkpoint of this node's own store.
///
/// An installation has three steps: the mark is written, the store is replaced, and Ratis drops the
/// superseded log. At startup, the log may end before the store's position. The mark shows whether
/// that is the harmless result of an installation, or whether the log has lost acknowledged
/// entries.
///
/// The mark remains until the next installation, because it is still needed while the log is empty,
/// which lasts until the next entry is written. An old mark does no harm, because every later
/// change reaches the store through the log.
public final class InstallMark {
  private final Path file;

  /// @param directory the log directory
  public InstallMark(Path directory) {
    this.file = directory.resolve("installed");
  }

  /// Returns the mark, or [LogPosition#START] if there is none.
  public LogPosition read() {
    try {
      String[] words = Files.readString(file, StandardCharsets.US_ASCII).strip().split(" ", -1);
      return new LogPosition(Long.parseLong(words[0]), Long.parseLong(words[1]));
    } catch (NoSuchFileException e) {
      return LogPosition.START;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    } catch (RuntimeException e) {
      throw new IllegalStateException(file + " is invalid: expected a term and an index", e);
    }
  }

  /// Writes the mark durably.
  public void write(LogPosition position) {
    Path draft = file.resolveSibling("installed.new");
    try {
      Files.writeString(
          draft, position.term() + " " + position.index() + "\n", StandardCharsets.US_ASCII);
      try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
        channel.force(true);
      }
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
      PlatformFiles.syncDirectory(file.resolveSibling("."));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
