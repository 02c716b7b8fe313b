package io.scheduleddb.consensus.logfile;

import io.scheduleddb.api.PlatformFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A durable marker that shows that this node's store was copied from another node. The marker
/// remains until a content check finds that all voters have equal stores. A copy agrees with its
/// source even if the source is wrong, so a marked store must not help its source outvote a third
/// replica.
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
      PlatformFiles.syncDirectory(directory);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  /// Removes the mark, unless the store was copied after the check at `index`. If the removal fails
  /// or a crash undoes it, the next check removes the mark again.
  public void confirm(long index) {
    if (isSet() && new InstallMark(directory).read().index() <= index) {
      var _ = file.toFile().delete();
    }
  }
}
