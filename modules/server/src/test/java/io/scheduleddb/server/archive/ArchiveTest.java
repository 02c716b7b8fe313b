package io.scheduleddb.server.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.LogChunk;
import io.scheduleddb.api.log.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What an archive can restore after outages and damage.
class ArchiveTest extends ArchiveFixture {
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
}
