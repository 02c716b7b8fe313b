package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ObsoleteDataTest {
  @Test
  void dataIsDiscardedOnlyInFavorOfItsOwnCluster(@TempDir Path directory) throws IOException {
    Path store = Files.createFile(Files.createDirectory(directory.resolve("state")).resolve("db"));
    ObsoleteData obsolete = new ObsoleteData(directory);
    UUID own = new UUID(0, 1);

    assertFalse(obsolete.discard(own, new UUID(0, 2)));
    assertFalse(obsolete.finishDiscarding());
    assertTrue(Files.exists(store));

    assertTrue(obsolete.discard(own, own));
    assertFalse(Files.exists(store));
  }
}
