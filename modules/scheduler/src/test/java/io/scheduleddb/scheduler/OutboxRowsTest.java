package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The job of an outbox row never runs twice, and leaves nothing behind once the row is confirmed.
class OutboxRowsTest {
  @TempDir private Path directory;
  private Simulation simulation;
  private JobStore.Reader store;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    store = simulation.store().reader();
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private boolean exists(String id) {
    return store.job(new JobId(id)) != null;
  }

  private static JobCommand.CreateJob row(String id) {
    return new JobCommand.CreateJob(
        JobSamples.once(id, Simulation.in(5)).spec(), Simulation.in(5), "ab12", key(id));
  }

  /// A row's first letter names its writer, and each further letter makes it a second younger.
  private static String key(String id) {
    return "sdb-outbox.%011x%07x0000000"
        .formatted(Simulation.in(id.length()).toEpochMilli(), (int) id.charAt(0));
  }

  private boolean isCreated(String id) {
    return simulation.apply(row(id)) instanceof Reply.Stored stored && stored.created();
  }

  private void confirm(String id) {
    simulation.ask(jobs -> {
      jobs.confirm(List.of(key(id), key("unknown")));
      return id;
    });
  }

  private void purgeAndWait(Duration time) {
    simulation.diskPressure = true;
    simulation.advance(Duration.ofSeconds(80));
    simulation.sleep(time);
    simulation.advance(Duration.ofSeconds(70));
  }

  private boolean isMarked(String id) {
    return store.earlyPurge().purgedThrough(new JobId(id)) != null;
  }

  @Test
  void anUnconfirmedRowIsRefusedForTheWholeRetention() {
    simulation.apply(row("a"));
    purgeAndWait(Duration.ofDays(29));
    assertFalse(exists("a"));
    assertEquals(
        Problem.Code.JOB_PURGED,
        assertInstanceOf(Reply.Refused.class, simulation.apply(row("a"))).problem().code());
    assertEquals(1, simulation.arrivals("a").size());
  }

  @Test
  void aConfirmedRowLeavesOnlyItsKeyWhichStillRefusesItForADay() {
    simulation.apply(row("a"));
    confirm("a");
    assertFalse(assertInstanceOf(Reply.Stored.class, simulation.apply(row("a"))).created());
    purgeAndWait(Duration.ofHours(23));
    assertFalse(exists("a") || isMarked("a"));
    assertInstanceOf(Reply.Refused.class, simulation.apply(row("a")));
  }

  @Test
  void aConfirmedRowThatReturnsWithABackupIsRefusedForTheWholeRetention() {
    simulation.apply(row("a"));
    confirm("a");
    purgeAndWait(Duration.ofDays(29));
    assertFalse(exists("a") || isMarked("a"));
    Problem problem = assertInstanceOf(Reply.Refused.class, simulation.apply(row("a"))).problem();
    assertTrue(problem.detail().contains("may have run before"), problem.detail());
    assertEquals(1, simulation.arrivals("a").size());
  }

  @Test
  void oldRowsThatCannotHaveBeenConfirmedAreAccepted() {
    simulation.apply(row("aa"));
    confirm("aa");
    assertTrue(isCreated("a"), "overtaken, but its key would still be known");
    purgeAndWait(Duration.ofDays(3));
    assertTrue(isCreated("b"), "of another writer");
    assertTrue(isCreated("aaaa"), "after the watermark");
    confirm("aaaa");
    assertTrue(isCreated("aaa"), "overtaken within the backlog of an outage");
    purgeAndWait(Duration.ofDays(2));
    assertTrue(isMarked("aaaa"));
  }

  @Test
  void aConfirmationHasNoEffectIfTheKeyExpiresBeforeADelayedRequestCould() {
    simulation.apply(row("a"));
    simulation.sleep(Duration.ofHours(24).minusMinutes(5));
    confirm("a");
    purgeAndWait(Duration.ofDays(1));
    assertTrue(isMarked("a"));
  }

  @Test
  void aConfirmationHasNoEffectOnAJobThatWasReplaced() {
    simulation.apply(row("a"));
    simulation.ask(
        jobs -> jobs.replace(JobSamples.draft("a", Simulation.in(6)), Precondition.none()));
    confirm("a");
    purgeAndWait(Duration.ofDays(2));
    assertTrue(isMarked("a"));
  }
}
