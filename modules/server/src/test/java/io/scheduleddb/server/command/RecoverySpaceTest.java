package io.scheduleddb.server.command;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.process.CommandFailedException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoverySpaceTest {
  @Test
  void refusesACopyThatDoesNotFit(@TempDir Path directory) throws Exception {
    Path state = Files.createDirectory(directory.resolve("state"));
    RecoverySpace.require(directory, state, directory.resolve("missing"));
    try (var sparse = new RandomAccessFile(state.resolve("store").toFile(), "rw")) {
      sparse.setLength(Files.getFileStore(directory).getTotalSpace());
    }
    var refusal =
        assertThrows(CommandFailedException.class, () -> RecoverySpace.require(directory, state));
    assertTrue(refusal.getMessage().contains("Enlarge the volume"), refusal.getMessage());
  }
}
