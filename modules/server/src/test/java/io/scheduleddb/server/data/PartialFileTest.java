package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.server.process.CommandFailedException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PartialFileTest {
  @Test
  void namesTheFolderThatIsMissing(@TempDir Path directory) {
    Path folder = directory.resolve("backups");
    CommandFailedException failure =
        assertThrows(CommandFailedException.class, () -> PartialFile.in(folder));
    assertEquals(CommandFailedException.OUTPUT, failure.exitCode());
    assertEquals("no such directory: " + folder, failure.getMessage());
  }
}
