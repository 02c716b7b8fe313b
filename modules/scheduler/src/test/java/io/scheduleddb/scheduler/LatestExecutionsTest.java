package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the retention leaves of the history of a job that runs less often than it lasts.
class LatestExecutionsTest {
  private static final Precondition ANY = Precondition.none();
  private static final JobId ID = new JobId("report");
  private static final Duration PERIOD = Duration.ofDays(40);
  private static final Instant FIRST = Simulation.in(10);

  private Simulation simulation;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private void create(String id) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
            .set(JobSchema.MISFIRE_POLICY, Policies.Misfire.SKIP)
            .set(JobSchema.INTERVAL, new JobInterval.Exact(PERIOD))
            .set(JobSchema.ANCHOR, FIRST);
    simulation.ask(jobs -> jobs.create(new JobDraft(job, id, null, NamespaceName.DEFAULT)));
  }

  private void runFirst(int status) {
    simulation.receiver = _ -> new Response(status, Duration.ofMillis(3));
    create("report");
    simulation.advance(Duration.ofMinutes(2));
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(3));
  }

  /// Lets the node work for a few minutes, from shortly before the first time plus `days`.
  private void wakeOnDay(int days) {
    Instant time = FIRST.plus(Duration.ofDays(days)).minusSeconds(30);
    simulation.sleep(Duration.between(simulation.now(), time));
    simulation.advance(Duration.ofMinutes(3));
  }

  private RedeliveryService.Backfilled backfillFrom(Instant from) {
    var period = new RedeliveryService.Backfill(from, simulation.now(), null, false, null);
    return simulation.askServices(it -> it.redeliveries().backfill(ID, period, ANY));
  }

  @Test
  void aFailureCanBeRedeliveredAfterTheRetention() {
    runFirst(400);
    wakeOnDay(35);
    assertEquals(1, simulation.history("report").getFirst().attempts().size());
    simulation.askServices(
        it -> it.redeliveries().redeliver(ID, FIRST, RedeliveryOptions.because(null), null, ANY));
    simulation.advance(Duration.ofSeconds(10));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("report"));
  }

  @Test
  void missedTimesDoNotTakeThePlaceOfAFailure() {
    runFirst(400);
    wakeOnDay(85);
    wakeOnDay(118);
    assertEquals(Outcome.FAILED, simulation.outcomes("report").getFirst());
    assertEquals(Outcome.MISSED, simulation.outcomes("report").getLast());
  }

  @Test
  void aKeptExecutionGoesWithinADayOfTheNextRun() {
    runFirst(400);
    wakeOnDay(35);
    wakeOnDay(40);
    wakeOnDay(42);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("report"));
  }

  @Test
  void aPurgeContinuesBehindTheExecutionsThatWereKept() {
    for (int i = 0; i < 1_100; i++) {
      create("job" + i);
    }
    simulation.advance(Duration.ofMinutes(2));
    runFirst(200);
    for (int i = 0; i < 2; i++) {
      simulation.ask(jobs -> jobs.trigger(ID, null, null, null, ANY));
      simulation.advance(Duration.ofSeconds(5));
    }
    wakeOnDay(35);
    assertEquals(1, simulation.outcomes("job1099").size());
    assertEquals(1, simulation.outcomes("report").size());
    Command last = simulation.logged(HistoryCommand.PurgeHistory.class).getLast();
    HistoryCommand.Recorded kept = ((HistoryCommand.PurgeHistory) last).lastKept();
    assertEquals(simulation.job("report").number(), Objects.requireNonNull(kept).job());
  }

  @Test
  void aBackfillNamesTheEarliestTimeThatIsKnown() {
    runFirst(200);
    wakeOnDay(40);
    wakeOnDay(75);
    String refusal =
        assertThrows(ProblemException.class, () -> backfillFrom(FIRST)).problem().detail();
    assertTrue(refusal.contains("set from to " + FIRST.plus(PERIOD) + " or later"), refusal);
    assertEquals(new RedeliveryService.Backfilled(0, 1, null), backfillFrom(FIRST.plus(PERIOD)));
  }

  @Test
  void theyExpireDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    runFirst(400);
    wakeOnDay(35);
    assertEquals(List.of(), simulation.outcomes("report"));
  }
}
