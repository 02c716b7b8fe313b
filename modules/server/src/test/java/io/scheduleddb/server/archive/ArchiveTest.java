package io.scheduleddb.server.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.server.config.InvalidSettingException;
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
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the archiver's two loops in turns on a manual clock, and restores what they wrote.
class ArchiveTest {
  @TempDir private Path directory;
  private final List<String> warnings = new ArrayList<>();
  private Instant now = Instant.parse("2030-03-05T13:59:40Z");
  private long maxBytes = 1L << 30;
  private Path archive;
  private ScriptedCluster cluster;
  private LogFollower follower;
  private BaseKeeper keeper;

  @BeforeEach
  void start() throws IOException {
    archive = Files.createDirectory(directory.resolve("archive"));
    startCluster(UUID.randomUUID(), 0);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void restoresTheStateAtAnyTime() throws IOException {
    Instant first = write("a");
    Instant second = write("b");
    cluster.write("void", 2);
    run(70);

    assertEquals("initial", restore(first.minusMillis(1)));
    assertEquals("a", restore(first));
    assertEquals("a", restore(second.minusMillis(1)));
    assertEquals("b", restore(second.plusSeconds(55)));
    assertEquals("b", restore(null));
    assertEquals(List.of(), warnings);
  }

  @Test
  void aTimeOutsideTheArchiveIsAnError() throws IOException {
    write("a");
    assertEquals("a", restore(latestUsable(now.plusSeconds(60), "ends before --until")));
    assertTrue(
        failure(now.minusSeconds(60)).contains("The next base backup covers the times from"));
  }

  @Test
  void aBaseIsNotUsedForATimeDuringItsCopy() throws IOException {
    write("a");
    now = now.plus(Duration.ofDays(1));
    Instant before = now.plusSeconds(30);
    cluster.duringCopy =
        () -> {
          now = now.plusSeconds(60);
          cluster.write("mistake");
        };
    run(6);

    assertEquals(2, files().bases().size());
    assertEquals("a", restore(before));
  }

  @Test
  void aGapDuringTheCopyOfABaseIsReported() throws IOException {
    write("a");
    now = now.plus(Duration.ofDays(1));
    cluster.duringCopy = () -> now = now.plusSeconds(60);
    run(1);
    write("lost");
    Instant copied = files().bases().getLast().time();
    List<ArchiveFile> later = files().logs(copied).filter(it -> it.time().isAfter(copied)).toList();
    write("b");
    for (ArchiveFile file : later) {
      Files.delete(file.path());
    }

    assertEquals("a", restore(latestUsable(null, "although it may lack the writes after")));
    assertTrue(warnings.getFirst().matches("the writes after .* has a gap.*"), warnings::toString);
  }

  @Test
  void aKilledArchiverContinuesWithoutANewBase() throws IOException {
    write("a");
    cluster.write("b");
    run(1);
    startArchiver();

    assertEquals("b", restore(null));
    assertEquals(1, cluster.downloads);
    assertTrue(cluster.restorable);
  }

  @Test
  void missedEntriesLeadToANewBaseAndCannotBeSkipped() throws IOException {
    write("a");
    now = now.plusSeconds(10);
    Instant missed = now;
    cluster.write("missed");
    cluster.compact();
    run(10);
    write("b");

    assertEquals("b", restore(null));
    assertEquals("a", restore(latestUsable(missed, "has a gap")));
  }

  @Test
  void failingBasesBackOffAndTheArchiveDoesNotCountAsRestorable() throws IOException {
    cluster.duringCopy =
        () -> {
          throw new ProblemException(Problem.Kind.UNAVAILABLE, "busy");
        };
    cluster.write("missed");
    cluster.compact();
    run(600);

    assertEquals(7, cluster.downloads);
    assertFalse(cluster.restorable);
    assertEquals("initial", restore(latestUsable(null, "has a gap")));
  }

  @ParameterizedTest
  @CsvSource({
    "truncate,truncated",
    "flip,damaged",
    "delete,missing",
    "foreign,belongs to cluster",
    "swap,another file"
  })
  void aBadLogFileNamesTheLatestUsableTimeUntilANewBaseReplacesIt(String harm, String message)
      throws IOException {
    write("a");
    Path earlier = files().lastLog().orElseThrow().path();
    write("b");
    Path file = files().lastLog().orElseThrow().path();
    write("c");
    byte[] bytes = Files.readAllBytes(file);
    LogChunk chunk = LogChunk.decode(bytes);
    switch (harm) {
      case "truncate" -> Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
      case "flip" -> flip(file);
      case "delete" -> Files.delete(file);
      case "swap" -> Files.write(file, Files.readAllBytes(earlier));
      default ->
          Files.write(
              file,
              new LogChunk(UUID.randomUUID(), chunk.after(), chunk.time(), chunk.entries())
                  .encode());
    }
    assertEquals("a", restore(latestUsable(null, message)));

    now = now.plus(Duration.ofHours(1));
    run(2);
    assertEquals("c", restore(null));
  }

  @Test
  void anOlderBaseReplacesADamagedOneWithAWarning() throws IOException {
    passDays(1);
    run(61);
    flip(files().bases().getLast().path());
    assertEquals("day 1", restore(null));
    assertEquals(1, warnings.size());

    flip(files().bases().getFirst().path());
    assertTrue(failure(null).contains("no usable base backup"));
  }

  @Test
  void aDamagedFileWithoutEntriesOnlyWarns() throws IOException {
    run(61);
    flip(files().lastLog().orElseThrow().path());
    write("a");
    assertEquals("a", restore(null));
    assertEquals(1, warnings.size());
  }

  @Test
  void aStrayFileInACompleteArchiveOnlyWarns() throws IOException {
    write("a");
    LogChunk stray = new LogChunk(UUID.randomUUID(), new LogPosition(1, 99), now, List.of());
    Files.write(files().hours().getLast().resolve(ArchiveFile.logName(stray)), stray.encode());
    write("b");
    assertEquals("b", restore(null));
    assertEquals(1, warnings.size());
  }

  @Test
  void keepsTheWholePeriodAndLittleMore() throws IOException {
    passDays(6);
    assertEquals("day 4", restore(now.minus(Duration.ofDays(2))));
    assertEquals(3, files().bases().size());
    assertTrue(files().hours().size() <= 4, files().hours()::toString);
  }

  @Test
  void theSizeLimitDeletesAllButTheLastChain() throws IOException {
    maxBytes = files().bases().getFirst().bytes() / 2;
    startArchiver();
    passDays(2);
    assertEquals(1, files().bases().size());
    assertEquals("day 2", restore(null));
  }

  @Test
  void pruningKeepsTheLogFilesThatWereWrittenDuringTheTransferOfABase() throws IOException {
    maxBytes = files().bases().getFirst().bytes() / 2;
    startArchiver();
    cluster.duringTransfer =
        () -> {
          cluster.write("during the transfer");
          pollOnly(10);
        };
    passDays(1);
    cluster.duringTransfer = () -> {};

    assertEquals(1, files().bases().size());
    assertEquals("during the transfer", restore(null));
  }

  @Test
  void aClusterThatRestartedEmptyNeitherHidesNorExpiresTheLostOne() throws IOException {
    Instant written = write("precious");
    Path lost = files().path();
    stop();
    startCluster(UUID.randomUUID(), 0);
    passDays(4);

    String message = assertThrows(InvalidSettingException.class, () -> restore(null)).getMessage();
    assertTrue(message.contains(lost.toString()), message);
    assertEquals("precious", restore(written));
    archive = lost;
    assertEquals("precious", restore(null));
  }

  @Test
  void aRestoredClusterReplacesTheLostOneAfterThePeriod() throws IOException {
    Instant written = write("old");
    Path lost = files().path();
    stop();
    startCluster(UUID.randomUUID(), now.toEpochMilli() * 1_000);
    passDays(1);
    assertEquals("day 1", restore(null));
    assertEquals("old", restore(written));

    passDays(2);
    assertTrue(Files.notExists(lost));
  }

  @Test
  void theHistoriesBeforeAndAfterARollbackOfTheVolumesAreNotMixed() throws IOException {
    write("a");
    Instant written = write("b");
    stop();
    startCluster(cluster.id, 0);
    assertEquals("initial", restore(null));
    write("c");

    assertEquals("c", restore(null));
    assertEquals("b", restore(written));
    flip(files().bases().getLast().path());
    assertEquals("b", restore(latestUsable(null, "ends before that base")));
  }

  @Test
  void aFileThatOverlapsTheChainWithAnotherEntryOfTheSameTermEndsIt() throws IOException {
    write("a");
    LogChunk.Entry other = lastChunk().entries().getLast();
    write("b");
    LogChunk fork = new LogChunk(cluster.id, lastChunk().after(), now, List.of(other, other));
    Files.write(files().hours().getLast().resolve(ArchiveFile.logName(fork)), fork.encode());

    assertEquals("b", restore(latestUsable(null, "has another entry at index")));
  }

  private LogChunk lastChunk() throws IOException {
    return LogChunk.decode(Files.readAllBytes(files().lastLog().orElseThrow().path()));
  }

  private void startCluster(UUID id, long index) throws IOException {
    cluster =
        new ScriptedCluster(Files.createTempDirectory(directory, "node"), id, index, () -> now);
    startArchiver();
  }

  private void startArchiver() throws IOException {
    var options =
        new ArchiveOptions(archive, Duration.ofDays(2), maxBytes, ToolSpace.ofLocked(archive));
    ArchiveState state = new ArchiveState();
    follower = new LogFollower(options, cluster, state);
    keeper = new BaseKeeper(options, cluster, state, () -> now);
    run(6);
  }

  private void run(int seconds) throws IOException {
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
  private void pollOnly(int seconds) {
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
  private Instant write(String value) throws IOException {
    now = now.plusMillis(10);
    Instant time = now;
    cluster.write(value);
    run(5);
    return time;
  }

  private void passDays(int days) throws IOException {
    for (int day = 1; day <= days; day++) {
      now = now.plus(Duration.ofDays(1));
      write("day " + day);
    }
  }

  private ClusterArchive files() {
    return ClusterArchive.of(archive, cluster.id);
  }

  private static void flip(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
  }

  private String restore(@Nullable Instant until) throws IOException {
    ArchiveReplay replay = new ArchiveReplay(archive, until, warnings::add);
    Path copy = Files.copy(replay.base(), directory.resolve(UUID.randomUUID() + ".db"));
    BackupFormat.unlabel(copy);
    try (SqliteJobStore store = ScriptedCluster.open(copy)) {
      replay.applyTo(store, ScriptedCluster.OPTIONS, _ -> {});
      return ((DeliveryState.Paused) store.reader().deliveryState()).reason();
    }
  }

  private String failure(@Nullable Instant until) {
    CommandFailedException failure =
        assertThrows(CommandFailedException.class, () -> restore(until));
    assertEquals(CommandFailedException.BAD_DATA, failure.exitCode());
    return failure.getMessage();
  }

  private Instant latestUsable(@Nullable Instant until, String cause) {
    String message = failure(until);
    Matcher time = Pattern.compile("latest usable time is (\\S+Z)").matcher(message);
    assertTrue(message.contains(cause) && time.find(), message);
    return Instant.parse(time.group(1));
  }
}
