package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.storage.BackupFormat;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StorageOptions;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;

/// `scheduled-db backup --follow`, which is given the address of only one node.
final class RunningArchiver implements AutoCloseable {
  private final Path archive;
  private final Path log;
  private final ServerProcess node;
  private final Process process;

  RunningArchiver(Path folder, ServerProcess node) {
    this.node = node;
    archive = folder.resolve("archive");
    log = folder.resolve("archiver.log");
    process = node.spawn(log, "backup", "--follow", "--output", archive.toString());
  }

  void awaitBase() throws IOException {
    Await.LONG.untilValue(
        "a base is stored", () -> Files.readString(log), it -> it.contains("archive-base"));
  }

  /// Waits until one of `nodes` reports that it serves the archiver.
  static void awaitServedBy(List<ServerProcess> nodes) throws Exception {
    Pattern recent = Pattern.compile("(?m)^scheduled_db_backup_age_seconds(\\{.*})? [0-3](\\.0)?$");
    Await.LONG.until(
        "the last backup is recent",
        () -> {
          for (ServerProcess each : nodes) {
            if (recent.matcher(each.api().get("/metrics").body()).find()) {
              return true;
            }
          }
          return false;
        });
  }

  /// Stops the archiver, which first stores the last entries.
  void stop() throws InterruptedException {
    process.destroy();
    assertEquals(0, process.waitFor());
  }

  /// Stops archiving, and asserts that a replay gives the same digest as a copy of the live store.
  void assertReplaysToTheLiveDigest() throws Exception {
    Path live = archive.resolveSibling("live.db");
    run("backup", "--output", live.toString());
    long index = BackupFormat.verify(live).position().index();
    Await.LONG.until(
        "the last entry of the copy is archived",
        () -> read(logFiles().getLast()).last().index() >= index);
    stop();
    cutAfter(index);

    Path replayed = archive.resolveSibling("replayed.db");
    run("restore", archive.toString(), "--output", replayed.toString());
    assertEquals(index, BackupFormat.verify(replayed).position().index());
    assertEquals(digest(live), digest(replayed));
  }

  private void run(String... arguments) throws Exception {
    assertEquals(0, node.spawn(log, arguments).waitFor(), Files.readString(log));
  }

  private static String digest(Path backup) {
    BackupFormat.unlabel(backup);
    try (SqliteJobStore store =
            SqliteJobStore.open(StorageOptions.of(backup), Assertions::fail, Telemetry.Store.NONE);
        FrozenState state = store.freeze()) {
      return state.hash();
    }
  }

  /// Removes the later entries. `--until` can't, because several entries can have the same time.
  private void cutAfter(long index) throws IOException {
    for (Path file : logFiles()) {
      LogChunk chunk = read(file);
      int kept = (int) (index - chunk.after().index());
      if (kept < chunk.entries().size()) {
        Files.delete(file);
        if (kept > 0) {
          Files.write(
              Path.of(file.toString().replaceFirst("\\d+\\.log$", index + ".log")),
              new LogChunk(
                      chunk.cluster(),
                      chunk.after(),
                      chunk.time(),
                      chunk.entries().subList(0, kept))
                  .encode());
        }
      }
    }
  }

  /// Leaves out the top directory, whose temporary files can vanish during a walk.
  private List<Path> logFiles() throws IOException {
    try (Stream<Path> all = Files.walk(archive.toFile().listFiles(File::isDirectory)[0].toPath())) {
      return all.filter(file -> file.toString().endsWith(".log")).sorted().toList();
    }
  }

  private static LogChunk read(Path file) throws IOException {
    return LogChunk.decode(Files.readAllBytes(file));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
