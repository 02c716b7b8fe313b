package io.scheduleddb.server.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineTest {
  private static final UUID CLUSTER = new UUID(1, 2);

  @TempDir Path directory;
  private Quarantine quarantine;

  @BeforeEach
  void damage() throws IOException {
    Files.writeString(Files.createDirectory(directory.resolve("state")).resolve("db"), "data");
    Files.createDirectory(directory.resolve("raft"));
    Files.writeString(directory.resolve("node.properties"), "old");
    Files.writeString(directory.resolve("standing.properties"), "old");
    quarantine = new Quarantine(directory);
    quarantine.recordDamage("a flipped bit");
  }

  private Path assertKept() throws IOException {
    try (Stream<Path> all = Files.list(directory.resolve("quarantine"))) {
      Path kept = all.findFirst().orElseThrow();
      assertEquals("data", Files.readString(kept.resolve("state/db")));
      assertEquals("old", Files.readString(kept.resolve("standing.properties")));
      assertFalse(quarantine.isDamaged() || Files.exists(directory.resolve("raft")));
      return kept;
    }
  }

  @Test
  void aRecordAloneMovesNothing() throws IOException {
    quarantine.recordDamage("a later finding");
    assertFalse(quarantine.finishMove());
    assertEquals("a flipped bit", quarantine.reason());
    assertEquals(0, quarantine.bytes());
  }

  @Test
  void aRebuiltNodeCanOnlyJoinTheCluster() throws IOException {
    quarantine.quarantineAndRejoin("n2:8080", CLUSTER);
    assertKept();
    String standing = Files.readString(directory.resolve("standing.properties"));
    assertTrue(standing.contains("cluster=" + CLUSTER) && standing.contains("founder=false"));
    assertEquals("n2:8080", quarantine.latestSource());
    assertFalse(Files.exists(directory.resolve("node.properties")));
  }

  @Test
  void anInterruptedMoveIsCompleted() throws IOException {
    Files.writeString(
        directory.resolve("damaged.properties"),
        "destination=then\ncluster=" + CLUSTER + "\n",
        StandardOpenOption.APPEND);
    quarantine.move("state", Files.createDirectories(directory.resolve("quarantine/then")));
    assertTrue(quarantine.finishMove());
    assertEquals(directory.resolve("quarantine/then"), assertKept());
  }

  @Test
  void aRejectedBackupLeavesTheDamagedDataInPlace() throws IOException {
    RestoreMark mark = new RestoreMark(directory);
    assertThrows(IOException.class, () -> mark.begin(QuarantineTest::truncated));
    assertEquals("data", Files.readString(directory.resolve("state/db")));
    assertTrue(quarantine.isDamaged());
    assertFalse(Files.exists(directory.resolve(RestoreMark.STAGING)));
    mark.requireNone();
  }

  @Test
  void aNodeDoesNotStartEmptyAfterFailedRestores() throws IOException {
    RestoreMark mark = new RestoreMark(directory);
    mark.begin(Files::createFile);
    assertThrows(IOException.class, () -> mark.begin(QuarantineTest::truncated));
    assertKept();
    assertThrows(InvalidSettingException.class, mark::requireNone);
  }

  private static void truncated(Path staged) throws IOException {
    Files.writeString(staged, "half of a backup");
    throw new IOException("truncated");
  }

  @Test
  void aRestoreThatIsRefusedMovesNothing() throws IOException {
    Files.writeString(directory.resolve("notes.txt"), "the operator's");
    assertThrows(
        InvalidSettingException.class, () -> new RestoreMark(directory).begin(Files::createFile));
    assertTrue(Files.exists(directory.resolve("state/db")) && quarantine.isDamaged());
  }
}
