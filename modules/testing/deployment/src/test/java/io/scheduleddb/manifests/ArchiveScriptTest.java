package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The backup pod's script copies an archive to a remote, prunes it there, and fetches it. The
/// script reads only file names. [RestoreSoak] runs it with real files and an S3 server.
@Tag("extended")
class ArchiveScriptTest {
  private static final String LOST = "aaaaaaaa-0000-0000-0000-000000000000";
  private static final String EMPTY = "bbbbbbbb-0000-0000-0000-000000000000";
  private static final String BASE_1 = LOST + "/base-20200101T010000.000Z-9.db";
  private static final String LOG_1 = LOST + "/20200101T01/20200101T013000.000Z-9-20.log";
  private static final String LOG_2 = LOST + "/20200101T02/20200101T020001.000Z-20-30.log";
  private static final String BASE_2 = LOST + "/base-20200101T031000.000Z-50.db";
  private static final String LOG_3 = LOST + "/20200101T03/20200101T032000.000Z-50-60.log";
  private static final String BASE_3 = LOST + "/base-20200101T040100.000Z-55.db";
  private static final String LOG_4 = LOST + "/20200101T04/20200101T040200.000Z-60-70.log";
  private static final String BASE_4 = LOST + "/base-20200101T050000.000Z-70.db";
  private static final String EMPTY_BASE = EMPTY + "/base-20200201T000000.000Z-1.db";

  @TempDir Path folder;
  private BackupPod pod;
  private Path remote;

  @BeforeEach
  void configureThePod() {
    String missing = ExternalProgram.missing(ExternalProgram.RCLONE);
    Assumptions.assumeTrue(missing == null, missing);
    pod = new BackupPod(folder, Map.of("BACKUP_DESTINATION", ":local:" + folder.resolve("s3")));
    remote = folder.resolve("s3/default/prod-scheduled-db/archive");
  }

  @Test
  void fetchingAFileExplainsHowToUseTheArchive() {
    var failure = assertThrows(IllegalStateException.class, () -> pod.run("fetch latest"));
    assertTrue(failure.getMessage().contains("scripts/deploy restore"), failure.getMessage());
  }

  @Test
  void logFilesAfterAGapCountOnlyOnceTheirBaseIsStored() throws IOException {
    create(pod.spool(), BASE_1, LOST + "/.partial.db");
    pod.run("upload db");
    create(pod.spool(), LOG_1, LOG_2, BASE_2, LOG_3);
    pod.run("upload log");
    assertEquals(Set.of(BASE_1, LOG_1, LOG_2, LOG_3), stored());
    assertEquals(Instant.parse("2020-01-01T02:00:01Z"), pod.lastSuccess());
    pod.run("upload db");
    assertEquals(Instant.parse("2020-01-01T03:20:00Z"), pod.lastSuccess());
  }

  @Test
  void aFailedUploadIsNotReportedAsStoredAndIsRepeated() throws IOException {
    create(pod.spool(), BASE_1, LOG_1);
    pod.run("upload db");
    Path obstacle = Files.createFile(remote.resolve(LOST + "/20200101T01"));
    assertThrows(IllegalStateException.class, () -> pod.run("upload log"));
    assertEquals(Instant.parse("2020-01-01T01:00:00Z"), pod.lastSuccess());
    Files.delete(obstacle);
    pod.run("upload log");
    assertEquals(Set.of(BASE_1, LOG_1), stored());
  }

  @Test
  void aFileThatTheRemoteHasLostIsUploadedAgain() throws IOException {
    create(pod.spool(), BASE_1);
    pod.run("upload db");
    Files.delete(remote.resolve(BASE_1));
    pod.run("prune");
    assertEquals(Set.of(BASE_1), stored());
  }

  @Test
  void anEmptySpoolAndANewClusterLeaveTheLostClustersLastChain() throws IOException {
    create(remote, BASE_1, LOG_1, LOG_2, BASE_2, LOG_3, BASE_3, EMPTY_BASE);
    pod.run("prune");
    assertEquals(Set.of(BASE_2, LOG_3, BASE_3, EMPTY_BASE), stored());
  }

  @Test
  void theLogThatWasWrittenDuringTheDownloadOfABaseStays() throws IOException {
    create(remote, LOG_2, BASE_2, LOG_3, BASE_3, LOG_4, BASE_4);
    pod.run("prune");
    assertEquals(Set.of(LOG_3, BASE_3, LOG_4, BASE_4), stored());
  }

  @Test
  void anOldBaseStaysWhileTheStartOfThePeriodNeedsIt() throws IOException {
    String recent = LOST + "/base-29990101T000000.000Z-99.db";
    String later = LOST + "/base-29990102T000000.000Z-99.db";
    create(remote, BASE_1, LOG_1, recent, later);
    pod.run("prune");
    assertEquals(Set.of(BASE_1, LOG_1, recent, later), stored());
  }

  @Test
  void theEarliestTimeIsThatOfTheCurrentClustersOldestBaseInTheRemote() throws IOException {
    create(remote, BASE_1, BASE_2, LOG_3, BASE_3);
    create(pod.spool(), BASE_4);
    pod.run("prune");
    pod.run("upload db");
    assertEquals(Instant.parse("2020-01-01T03:10:01Z"), pod.earliest());
    create(pod.spool(), EMPTY_BASE);
    pod.run("upload db");
    assertEquals(Instant.parse("2020-02-01T00:00:01Z"), pod.earliest());
  }

  @Test
  void onlyTheChainsOfTheRequestedTimeAndOfTheLatestStateAreFetched() throws IOException {
    create(remote, BASE_1, LOG_1, LOG_2, BASE_2, LOG_3, BASE_3, LOG_4, BASE_4);
    assertEquals(Set.of(LOG_3, BASE_3, LOG_4, BASE_4), fetched("archive"));
    assertEquals(
        Set.of(BASE_1, LOG_1, LOG_2, LOG_3, BASE_3, LOG_4, BASE_4),
        fetched("archive 2020-01-01T03:59+02:00"));
  }

  @Test
  void aClockCorrectionIsStoredAndAlwaysFetched() throws IOException {
    String correction = LOST + "/clock-20200101T013000.000Z-20200101T011000.000Z.log";
    create(pod.spool(), BASE_1, LOG_1, correction);
    pod.run("upload db");
    pod.run("upload log");
    assertEquals(Instant.parse("2020-01-01T01:30:00Z"), pod.lastSuccess());
    assertEquals(Set.of(BASE_1, LOG_1, correction), fetched("archive"));
  }

  @Test
  void aTimeSelectsTheOnlyClusterThatCoversIt() throws IOException {
    create(remote, BASE_1, LOG_1, EMPTY_BASE);
    assertEquals(Set.of(BASE_1, LOG_1), fetched("archive 2020-01-01T02:15+01:00"));
    assertThrows(IllegalStateException.class, () -> fetched("archive 2020-01-15T00:00Z"));
  }

  @Test
  void theOperatorChoosesBetweenClusters() throws IOException {
    create(remote, BASE_1, LOG_1, EMPTY_BASE);
    String message =
        assertThrows(IllegalStateException.class, () -> fetched("archive")).getMessage();
    assertTrue(
        message.contains(LOST + " from 2020-01-01T01:00:00Z to 2020-01-01T01:30:00Z"), message);
  }

  private Set<String> fetched(String arguments) {
    pod.run("fetch " + arguments + " > archive.tar");
    return Shell.run(folder, "tar", "-tf", "archive.tar")
        .lines()
        .filter(name -> !name.endsWith("/"))
        .collect(Collectors.toSet());
  }

  private Set<String> stored() {
    List<String> names =
        Shell.run(remote, "find", "-type", "f", "-printf", "%P\n").lines().toList();
    return Set.copyOf(names);
  }

  private static void create(Path directory, String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(directory.resolve(name).getParent());
      Files.writeString(directory.resolve(name), name);
    }
  }
}
