package io.scheduleddb.consensus.logfile;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Records durably that this node's store was copied from another node, until a content check finds
/// all voters equal. Such a store agrees with its source whether or not the source is correct, so
/// it must not help to outvote a third replica. Thread-safe.
public final class CopyMark {
  private final Path directory;
  private final Path file;

  /// @param directory the log directory
  public CopyMark(Path directory) {
    this.directory = directory;
    this.file = directory.resolve("unconfirmed-copy");
  }

  public boolean isSet() {
    return Files.exists(file);
  }

  /// Sets the mark; it is durable on return.
  public void set() {
    try {
      Files.write(file, new byte[0]);
      DirectorySync.sync(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /// Removes the mark, unless the store was copied after the check at `index`. If the removal fails
  /// or a crash undoes it, the next check repeats it.
  public void confirm(long index) {
    if (isSet() && new InstallMark(directory).read().index() <= index) {
      var _ = file.toFile().delete();
    }
  }
}
