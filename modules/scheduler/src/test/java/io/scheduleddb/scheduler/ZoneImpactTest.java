package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ZoneData;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.api.service.ZoneImpact.Affected;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Jobs whose next execution was computed with different time zone data. Simulations begin at 12:00
/// UTC. The jobs are due at 16:00 in a zone whose offset changes from two hours to three.
class ZoneImpactTest {
  private static final Instant OLD = in(7_200);
  private static final Instant NEW = in(3_600);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    MovingZone.set(2);
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    daily("first", MovingZone.ID);
    daily("utc", "UTC");
    simulation.apply(JobSamples.every("exact", Duration.ofHours(1), in(0)));
    daily("second", MovingZone.ID);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void daily(String id, String zone) {
    Schedule schedule = new Schedule.Cron("0 16 * * *", zone);
    Instant due = zone.equals("UTC") ? in(14_400) : OLD;
    simulation.apply(JobSamples.create(id, schedule, due, JobSamples.RECURRING, Bounds.NONE));
  }

  private ZoneImpact look(long after, int limit) {
    return simulation.scheduler().services().insight().zoneImpact(after, limit, Consistency.LOCAL);
  }

  private static List<String> ids(ZoneImpact impact) {
    return impact.jobs().stream().map(each -> each.job().id().value()).toList();
  }

  @Test
  void nothingIsAffectedByTheSameData() {
    assertEquals(List.of(), look(0, 10).jobs());
    assertFalse(look(0, 10).more());
  }

  @Test
  void listsJobsThatNewerDataWouldMove() {
    MovingZone.set(3);
    ZoneImpact impact = look(0, 10);
    assertEquals(List.of("first", "second"), ids(impact));
    Affected first = impact.jobs().getFirst();
    assertEquals(OLD, first.job().nextDue());
    assertEquals(NEW, first.due());
    assertNull(first.moved());
    assertEquals(ZoneData.VERSION, first.data());
  }

  @Test
  void continuesFromTheCursor() {
    MovingZone.set(3);
    ZoneImpact page = look(0, 1);
    assertEquals(List.of("first"), ids(page));
    assertTrue(page.more());
    ZoneImpact next = look(page.reached(), 1);
    assertEquals(List.of("second"), ids(next));
    assertEquals(List.of(), look(next.reached(), 1).jobs());
  }

  @Test
  @Tag("extended")
  void reschedulesJobsOnRequest() {
    MovingZone.set(3);
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(OLD, simulation.job("first").nextDue(), "by itself nothing moves");
    ZoneImpact applied = simulation.askServices(services -> services.insight().applyZones(0, 10));
    assertEquals(List.of(true, true), applied.jobs().stream().map(Affected::moved).toList());
    assertEquals(NEW, simulation.job("first").nextDue());
    assertEquals(List.of(), look(0, 10).jobs());
    simulation.advance(Duration.ofHours(3));
    assertEquals(List.of(NEW), simulation.arrivals("first"));
  }

  /// The job is replaced between the search and the command that moves it.
  @Test
  void skipsAJobThatHasChangedInTheMeantime() {
    MovingZone.set(3);
    simulation.post(new PauseCommand.PauseJob(new JobId("first"), "wait", List.of()));
    ZoneImpact applied = simulation.askServices(services -> services.insight().applyZones(0, 10));
    assertEquals(List.of("first", "second"), ids(applied));
    assertEquals(List.of(false, true), applied.jobs().stream().map(Affected::moved).toList());
    assertEquals(OLD, simulation.job("first").nextDue());
  }

  @Test
  @Tag("extended")
  void listsJobsWithAnUnknownZoneWithoutChangingThem() {
    MovingZone.forget();
    ZoneImpact applied = simulation.askServices(services -> services.insight().applyZones(0, 10));
    assertEquals(List.of("first", "second"), ids(applied));
    assertEquals(List.of(false, false), applied.jobs().stream().map(Affected::known).toList());
    assertEquals(List.of(false, false), applied.jobs().stream().map(Affected::moved).toList());
    simulation.advance(Duration.ofHours(3));
    assertEquals(List.of("first", "second"), ids(look(0, 10)), "paused by now");
    Explanation why =
        simulation
            .scheduler()
            .services()
            .insight()
            .explain(new JobId("first"), OLD.plus(Duration.ofDays(1)), Consistency.LOCAL);
    assertEquals(Verdict.WILL_NOT_RUN, why.verdict());
    assertEquals(
        List.of(Code.ZONE_UNKNOWN, Code.PAUSED), why.reasons().stream().map(Reason::code).toList());
  }

  @Test
  void omitsPausedAndFinishedJobs() {
    simulation.apply(new PauseCommand.PauseJob(new JobId("first"), null, List.of()));
    simulation.apply(new JobCommand.CancelJob(new JobId("second"), null, List.of()));
    MovingZone.set(3);
    assertEquals(List.of(), look(0, 10).jobs());
  }

  @Test
  void reachesTheJobsOfEveryNamespaceInOnePage() {
    for (String team : List.of("billing", "shop")) {
      simulation.askServices(s -> s.namespaces().put(new NamespaceName(team), Quota.NONE));
      daily(team + "/report", MovingZone.ID);
    }
    MovingZone.set(3);
    // The simulated clock stands still, so a scan of the gaps would not stop by itself.
    ZoneImpact impact = assertTimeoutPreemptively(Duration.ofMinutes(1), () -> look(0, 10));
    assertEquals(List.of("first", "second", "billing/report", "shop/report"), ids(impact));
    assertFalse(impact.more());
  }
}
