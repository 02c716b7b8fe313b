package io.scheduleddb.server.command;

import io.scheduleddb.server.data.Quarantine;
import io.scheduleddb.server.process.CommandFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Stops a recovery before its copies fill the volume that holds a cluster's last data.
final class RecoverySpace {
  private static final long MEBIBYTE = 1 << 20;

  private RecoverySpace() {}

  /// Checks that copies of `originals` fit into `directory`.
  ///
  /// @throws CommandFailedException if they don't
  static void require(Path directory, Path... originals) throws IOException {
    long needed = MEBIBYTE;
    for (Path each : originals) {
      needed += Quarantine.bytes(each.toFile());
    }
    long free = Files.getFileStore(directory).getUsableSpace();
    if (free < needed) {
      throw new CommandFailedException(
          CommandFailedException.OUTPUT,
          ("the recovery keeps the original files, which needs %d MB in DATA_DIR %s, but only %d MB"
                  + " are free. Nothing was changed. Enlarge the volume, or copy the directory to a"
                  + " larger one that no node uses, and recover it there")
              .formatted(Math.ceilDiv(needed, MEBIBYTE), directory, free / MEBIBYTE));
    }
  }
}
