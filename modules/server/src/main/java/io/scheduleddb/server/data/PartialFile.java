package io.scheduleddb.server.data;

import io.scheduleddb.api.PlatformFiles;
import io.scheduleddb.server.process.CommandFailedException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.UUID;

/// A temporary file in the directory of its final destination. The file is deleted on close unless
/// [#keepAs] was called. Only its owner can read it, because it contains secrets.
public record PartialFile(Path file, FileChannel channel) implements AutoCloseable {

  public static Path folder(Path file) {
    return Objects.requireNonNull(
        file.toAbsolutePath().getParent(), "the root directory is not a file");
  }

  /// @throws CommandFailedException if the directory doesn't exist
  public static PartialFile in(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new CommandFailedException(
          CommandFailedException.OUTPUT, "no such directory: " + folder);
    }
    Path file = folder.resolve(".scheduled-db-" + UUID.randomUUID() + ".partial");
    return new PartialFile(file, PlatformFiles.createPrivateFile(file));
  }

  /// Syncs and closes the completed file.
  public void finish() throws IOException {
    channel.force(true);
    channel.close();
  }

  /// Renames the file durably, replacing any existing file.
  public void keepAs(Path wanted) throws IOException {
    Files.move(file, wanted, StandardCopyOption.ATOMIC_MOVE);
    PlatformFiles.syncDirectory(folder(wanted));
  }

  @Override
  public void close() throws IOException {
    channel.close();
    Files.deleteIfExists(file);
  }
}
