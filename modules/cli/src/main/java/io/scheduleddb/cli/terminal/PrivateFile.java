package io.scheduleddb.cli.terminal;

import io.scheduleddb.api.PlatformFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;

/// Writes files that only their owner can read, for keys and other credentials.
public final class PrivateFile {
  private PrivateFile() {}

  /// Replaces a file atomically, so that readers never see partial content.
  public static void write(Path file, String text) throws IOException {
    Path folder = Files.createDirectories(file.toAbsolutePath().getParent());
    Path written = folder.resolve(file.getFileName() + "." + UUID.randomUUID() + ".tmp");
    try {
      PlatformFiles.createPrivateFile(written).close();
      Files.writeString(written, text);
      Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(written);
    }
  }
}
