package io.scheduleddb.scheduler.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.QueueCommand;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Today's state machine gives the logs of each release the same results as that release did.
/// Otherwise, replicas would diverge during a rolling upgrade. If this fails, put the change behind
/// a [LogFeature]; never change the recorded results.
@Tag("extended")
class ReleasedLogsTest {
  private static final int LARGE_BYTES = 200_000;

  static List<Path> files() {
    return LogFiles.list(LogFiles.RELEASED);
  }

  /// Returns the logs of the previous release, whose nodes share a log with today's in an upgrade.
  static List<Path> newestFiles() {
    Path newest =
        files().stream()
            .map(Path::getParent)
            .max(Comparator.comparing(it -> Version.parse(it.getFileName().toString())))
            .orElseThrow();
    return LogFiles.list(newest);
  }

  /// The large files of older releases are left out, because opening their stores takes minutes.
  static Stream<Path> sqliteFiles() {
    List<Path> newest = newestFiles();
    return files().stream()
        .filter(file -> newest.contains(file) || file.toFile().length() < LARGE_BYTES);
  }

  static Stream<Path> otherFiles() {
    return files().stream().filter(Predicate.not(sqliteFiles().toList()::contains));
  }

  @ParameterizedTest
  @MethodSource("sqliteFiles")
  void replaysOnSqlite(Path file, @TempDir Path directory) {
    assertReplays(file, log -> Replica.onSqlite(log, directory), Replay.BATCH);
  }

  @ParameterizedTest
  @MethodSource("otherFiles")
  void replaysInMemory(Path file) {
    assertReplays(file, Replica::inMemory, Replay.BATCH);
  }

  @ParameterizedTest
  @MethodSource("newestFiles")
  void replaysInMemoryWithTheSameStateAfterEveryEntry(Path file) {
    assertReplays(file, Replica::inMemory, 1);
  }

  private static void assertReplays(
      Path file, Function<RecordedLog, Replica> replicas, int batchSize) {
    for (RecordedLog log : LogFiles.read(file)) {
      String mismatch = Replay.mismatch(log, replicas, batchSize);
      if (mismatch != null) {
        // Narrow it down to one entry, unless it occurs only in a shared transaction.
        fail(file + ": " + Objects.requireNonNullElse(Replay.mismatch(log, replicas, 1), mismatch));
      }
    }
  }

  @Test
  void theLogsContainEveryReleasedCommand() {
    // List a new command here until the logs of its release are recorded.
    Set<Class<?>> unreleased = Set.of(JobCommand.RestartJob.class, JobCommand.UpgradeJobs.class);

    Set<Class<?>> missing =
        implementations(Command.class).collect(Collectors.toCollection(HashSet::new));
    LogFiles.readAll(LogFiles.RELEASED).stream()
        .flatMap(log -> log.steps().stream())
        .flatMap(step -> step.entry().commands().stream())
        .flatMap(command -> Stream.of(command, command.unwrapped()))
        .forEach(command -> missing.remove(command.getClass()));

    assertEquals(unreleased, missing);
  }

  private static Stream<Class<?>> implementations(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ReleasedLogsTest::implementations)
        : Stream.of(type);
  }

  @Test
  void aMismatchNamesTheEntryTheCommandAndTheValue() {
    Command pause = new QueueCommand.PauseQueue("mail", true, "outage");
    RecordedLog.Step step =
        RecordedLog.Step.of(
            new LogEntry(
                new LogPosition(1, 7), Instant.EPOCH, List.of(pause), LogFormat.VERSION_1_0));
    Map<String, String> rows =
        Map.of("queue mail", "name=mail\tkey_concurrency=1\tpaused=true\treason=upgrade");
    RecordedLog log =
        new RecordedLog(
            "sample", Duration.ofSeconds(10), List.of(step.with(List.of("stale"), rows)));

    String mismatch = Replay.mismatch(log, Replica::inMemory, 1);

    for (String part :
        List.of(
            "entry 7 (format 17",
            pause.toString(),
            "reply 1: recorded [stale]",
            "queue mail: recorded [reason=upgrade], replayed [reason=outage]")) {
      assertTrue(mismatch.contains(part), mismatch);
    }
  }
}
