package io.scheduleddb.server.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.server.data.ToolSpace;
import io.scheduleddb.server.process.CommandFailedException;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// Runs the archiver's two loops in turns on a manual clock, and restores what they wrote.
abstract class ArchiveFixture {
  @TempDir Path directory;
  final List<String> warnings = new ArrayList<>();
  Instant now = Instant.parse("2030-03-05T13:59:40Z");
  long maxBytes = 1L << 30;
  Path archive;
  ScriptedCluster cluster;
  LogFollower follower;
  BaseKeeper keeper;

  @BeforeEach
  void start() throws IOException {
    archive = Files.createDirectory(directory.resolve("archive"));
    startCluster(UUID.randomUUID(), 0);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  LogChunk lastChunk() throws IOException {
    return LogChunk.decode(Files.readAllBytes(files().lastLog().orElseThrow().path()));
  }

  void startCluster(UUID id, long index) throws IOException {
    cluster =
        new ScriptedCluster(Files.createTempDirectory(directory, "node"), id, index, () -> now);
    startArchiver();
  }

  void startArchiver() throws IOException {
    var options =
        new ArchiveOptions(archive, Duration.ofDays(2), maxBytes, ToolSpace.ofLocked(archive));
    ArchiveState state = new ArchiveState();
    follower = new LogFollower(options, cluster, state);
    keeper = new BaseKeeper(options, cluster, state, () -> now);
    run(6);
  }

  void run(int seconds) throws IOException {
    for (int i = 0; i < seconds; i++) {
      now = now.plusSeconds(1);
      try {
        follower.poll();
        keeper.maintain();
      } catch (ProblemException e) {
        // The archiver logs this, and tries again.
      }
    }
  }

  /// Runs only the log follower, which continues while a base is downloaded.
  void pollOnly(int seconds) {
    try {
      for (int i = 0; i < seconds; i++) {
        now = now.plusSeconds(1);
        follower.poll();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Archives a write, and returns its time.
  Instant write(String value) throws IOException {
    now = now.plusMillis(10);
    Instant time = now;
    cluster.write(value);
    run(5);
    return time;
  }

  void passDays(int days) throws IOException {
    for (int day = 1; day <= days; day++) {
      now = now.plus(Duration.ofDays(1));
      write("day " + day);
    }
  }

  ClusterArchive files() {
    return ClusterArchive.of(archive, cluster.id);
  }

  static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  String restore(@Nullable Instant until) throws IOException {
    ArchiveReplay replay = new ArchiveReplay(archive, until, warnings::add);
    Path copy = Files.copy(replay.base(), directory.resolve(UUID.randomUUID() + ".db"));
    BackupFormat.unlabel(copy);
    try (SqliteJobStore store = ScriptedCluster.open(copy)) {
      replay.applyTo(store, ScriptedCluster.OPTIONS, _ -> {});
      return ((DeliveryState.Paused) store.reader().deliveryState()).reason();
    }
  }

  String failure(@Nullable Instant until) {
    CommandFailedException failure =
        assertThrows(CommandFailedException.class, () -> restore(until));
    assertEquals(CommandFailedException.BAD_DATA, failure.exitCode());
    return failure.getMessage();
  }

  Instant latestUsable(@Nullable Instant until, String cause) {
    String message = failure(until);
    Matcher time = Pattern.compile("latest usable time is (\\S+Z)").matcher(message);
    assertTrue(message.contains(cause) && time.find(), message);
    return Instant.parse(time.group(1));
  }
}
