package io.scheduleddb.server.archive;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// After the cluster's clock was set back, a restore has every write that it claims, or refuses.
class ClockCorrectionTest extends ArchiveFixture {
  private static final Duration ERROR = Duration.ofHours(1);
  private static final String REFUSAL = "clock was set back";

  private void jumpAheadAndBack() throws IOException {
    write("before");
    now = now.plus(ERROR);
    write("ahead");
    now = now.minus(ERROR);
    run(2);
  }

  private void assertLatestStateIsRestoredAndNotFromTheFuture(String expected) throws IOException {
    assertEquals(expected, restore(null));
    assertTrue(warnings.getLast().contains(REFUSAL), warnings::toString);
    Instant claimed = new ArchiveReplay(archive, null, _ -> {}).time();
    assertFalse(claimed.isAfter(now), claimed::toString);
  }

  @Test
  void aTimeThatTheEntriesCannotTellIsRefused() throws IOException {
    jumpAheadAndBack();
    Instant time = write("after");
    write("mistake");

    assertEquals("before", restore(latestUsable(time, REFUSAL)));
    assertLatestStateIsRestoredAndNotFromTheFuture("mistake");
  }

  @Test
  void timesCanBeRestoredAgainOnceTheClockHasCaughtUp() throws IOException {
    jumpAheadAndBack();
    Instant time = write("after");
    now = now.plus(ERROR);
    write("caught up");
    Instant later = write("later");
    write("last");

    assertTrue(failure(time).contains(REFUSAL));
    assertEquals("later", restore(later));
    assertEquals("last", restore(null));
    assertEquals(List.of(), warnings);
  }

  @Test
  void aClockThatWasAheadFromTheStartMakesItsRepeatedTimesUnusable() throws IOException {
    Instant first = write("first");
    Instant repeated = write("ahead");
    run(30);
    now = repeated.minusSeconds(1);
    write("after");

    assertEquals("first", restore(first));
    assertTrue(failure(now).contains(REFUSAL));
  }

  @Test
  void aBusyClusterIsStillArchivedEveryFewSeconds() throws IOException {
    now = now.plus(ERROR);
    for (int second = 0; second < 30; second++) {
      now = second == 10 ? now.minus(ERROR) : now;
      cluster.write(second < 24 ? "early" : "recent");
      run(1);
    }
    assertLatestStateIsRestoredAndNotFromTheFuture("recent");
    assertEquals(1, ClockCorrection.recorded(files()).size());
  }

  @Test
  void aBaseAfterTheCorrectionIsNewerThanOneBeforeIt() throws IOException {
    now = now.plus(Duration.ofDays(1));
    write("ahead");
    assertEquals(2, files().bases().size());
    now = now.minus(Duration.ofDays(1));
    cluster.write("missed");
    cluster.compact();
    startArchiver();
    write("after");

    assertLatestStateIsRestoredAndNotFromTheFuture("after");
  }

  @Test
  void theNamesOfAnArchiveOfRelease14ShowItsCorrection() throws IOException {
    jumpAheadAndBack();
    Instant time = write("after");
    write("later");
    write("last");
    try (Stream<Path> all = Files.list(files().path())) {
      for (Path file : all.filter(it -> it.toFile().getName().startsWith("clock-")).toList()) {
        Files.delete(file);
      }
    }

    assertEquals("before", restore(latestUsable(time, REFUSAL)));
    assertLatestStateIsRestoredAndNotFromTheFuture("last");
  }

  @Test
  void anOutageAndTheSkewBetweenNodesAreNoCorrection() throws IOException {
    write("before");
    Instant outage = now.plusSeconds(600);
    now = now.plus(ERROR);
    write("a");
    now = now.minusMillis(1_900);
    write("b");

    assertEquals("before", restore(outage));
    assertEquals("b", restore(null));
    assertEquals(List.of(), warnings);
  }
}
