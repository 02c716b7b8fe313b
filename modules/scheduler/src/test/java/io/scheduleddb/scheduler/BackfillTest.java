package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.service.RedeliveryService.Backfill;
import io.scheduleddb.api.service.RedeliveryService.Backfilled;
import io.scheduleddb.api.service.RedeliveryService.Plan;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/// Backfills. The jobs are due every minute, beginning an hour before the start, and a call takes a
/// second.
class BackfillTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Instant LONG_AGO = in(-3_600);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(1));
    simulation.advance(Duration.ofSeconds(10));
    create(Bounds.NONE);
  }

  private void create(Bounds bounds) {
    JobCommand.CreateJob job =
        JobSamples.every("r", MINUTE, LONG_AGO, JobSamples.RECURRING, bounds);
    simulation.apply(new JobCommand.CreateJob(job.spec(), in(60), null, null));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  private static Backfill span(int from, int to, @Nullable Overlap overlap, boolean again) {
    return new Backfill(in(from), in(to), overlap, again, "a new report");
  }

  private Backfilled backfill(Backfill span) {
    return simulation.askServices(
        services -> services.redeliveries().backfill(new JobId("r"), span, Precondition.none()));
  }

  private Plan plan(Backfill span) {
    return simulation.askServices(services -> services.redeliveries().plan(new JobId("r"), span));
  }

  private List<Instant> dues() {
    return simulation.deliveries().stream().map(Delivery::due).toList();
  }

  @Test
  void deliversScheduledTimesSequentially() {
    assertEquals(new Backfilled(5, 0, null), backfill(span(-300, 0, null, false)));
    advance(20);
    assertEquals(List.of(in(-300), in(-240), in(-180), in(-120), in(-60)), dues());
    List<Instant> arrivals = simulation.arrivals("r");
    for (int i = 1; i < arrivals.size(); i++) {
      Duration apart = Duration.between(arrivals.get(i - 1), arrivals.get(i));
      assertTrue(apart.compareTo(Duration.ofSeconds(1)) >= 0, "one at a time: " + apart);
    }
    Execution first = simulation.history("r").getFirst();
    assertEquals(Origin.BACKFILLED, first.origin());
    assertEquals("a new report", first.reason());
    assertEquals(1, simulation.job("r").executions(), "they don't count for max_occurrences");
  }

  @Test
  void deliversConcurrentlyIfOverlapIsAllowed() {
    backfill(span(-1_800, 0, Overlap.ALLOW, false));
    simulation.advance(Duration.ofMillis(900));
    assertEquals(30, simulation.deliveries().size());
  }

  @Test
  void refusesTimesWhoseHistoryHasExpired() {
    advance(115);
    simulation.sleep(Duration.ofDays(30));
    advance(120);
    int calls = dues().size();
    Backfill expired = span(60, 121, null, false);
    for (Executable request : List.<Executable>of(() -> plan(expired), () -> backfill(expired))) {
      String message = assertThrows(ProblemException.class, request).getMessage();
      assertTrue(message.contains("set from to " + in(120) + " or later"), message);
    }
    assertEquals(new Backfilled(0, 1, null), plan(span(120, 121, null, false)).backfilled());
    assertEquals(calls, dues().size());
    assertEquals(new Backfilled(2, 0, null), backfill(span(60, 121, null, true)));
    advance(5);
    assertEquals(new Backfilled(0, 2, null), backfill(expired), "the history has them again");
  }

  @Test
  void aNewJobRunsTimesOlderThanTheRetention() {
    simulation.sleep(Duration.ofDays(30).minusMinutes(10));
    advance(30);
    assertEquals(new Backfilled(2, 0, null), backfill(span(-3_600, -3_500, null, false)));
  }

  @Test
  void skipsCompletedExecutionsUnlessRequested() {
    advance(115);
    assertEquals(List.of(in(60), in(120)), dues());
    assertEquals(new Backfilled(1, 2, null), backfill(span(0, 121, null, false)));
    advance(5);
    assertEquals(in(0), dues().getLast());
    assertEquals(new Backfilled(3, 0, null), backfill(span(0, 121, null, true)));
    assertEquals(new Backfilled(0, 3, null), backfill(span(0, 121, null, true)), "none twice");
    advance(10);
    assertEquals(6, simulation.deliveries().size());
    assertEquals(2, simulation.history("r").get(1).attempts().size());
  }

  @Test
  void aDryRunReturnsThePlanAndChangesNothing() {
    Plan plan = plan(span(-120, 1, null, false));
    assertEquals(new Backfilled(3, 0, null), plan.backfilled());
    assertEquals(List.of(in(-120), in(-60), in(0)), plan.first());
    advance(10);
    assertEquals(List.of(), dues());
  }

  @Test
  @Tag("extended")
  void splitsLargeBackfillsAndEnforcesTheLimit() {
    JobCommand.CreateJob job = JobSamples.every("s", Duration.ofSeconds(1), in(-20_000));
    simulation.apply(new JobCommand.CreateJob(job.spec(), in(3_600), null, null));
    Backfill span = span(-20_000, 0, null, false);
    Backfilled all =
        simulation.askServices(services ->
            services.redeliveries().backfill(new JobId("s"), span, Precondition.none()));
    assertEquals(new Backfilled(Backfill.MOST, 0, in(-10_000)), all);
    Backfilled more =
        simulation.askServices(services ->
            services
                .redeliveries()
                .backfill(new JobId("s"), span(-10_000, 0, null, false), Precondition.none()));
    assertEquals(new Backfilled(0, Backfill.MOST, null), more, "as many wait already");
    advance(10);
    assertTrue(
        simulation.scheduler().services().jobs().vitals().buffered() < 5, "in the store alone");
    assertEquals(in(-20_000), dues().getFirst());
  }

  @Test
  void aPauseHoldsABackfillAndACancelEndsIt() {
    backfill(span(-600, 0, null, false));
    simulation.advance(Duration.ofMillis(2_500));
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    advance(20);
    int before = simulation.deliveries().size();
    assertEquals(3, before);
    simulation.resume("r");
    simulation.advance(Duration.ofMillis(2_500));
    assertEquals(6, simulation.deliveries().size());
    simulation.apply(new JobCommand.CancelJob(new JobId("r"), "enough", List.of()));
    advance(20);
    assertEquals(6, simulation.deliveries().size());
    assertEquals(
        5,
        simulation.outcomes("r").stream().filter(Outcome.CANCELLED::equals).count(),
        "with next");
  }

  @Test
  void continuesAfterACrash() {
    backfill(span(-600, 0, null, false));
    simulation.advance(Duration.ofMillis(3_500));
    simulation.crash();
    advance(30);
    assertEquals(10, simulation.outcomes("r").stream().filter(Outcome.COMPLETED::equals).count());
    assertEquals(
        IntStream.range(0, 10).mapToObj(i -> in(60 * i - 600)).toList(),
        dues().stream().distinct().toList());
  }

  @Test
  void listsPendingExecutions() {
    backfill(span(-600, 0, null, false));
    advance(3);
    List<Execution> history = simulation.history("r");
    assertEquals(10, history.size());
    assertNull(history.getLast().outcome());
    assertEquals(Origin.BACKFILLED, history.getLast().origin());
  }

  @Test
  void respectsTheBoundsOfTheSchedule() {
    simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    create(new Bounds(in(-120), null, 1));
    advance(60);
    assertEquals(new Backfilled(3, 1, null), backfill(span(-600, 61, null, false)));
    advance(10);
    assertEquals(List.of(in(60), in(-120), in(-60), in(0)).subList(0, 3), dues().subList(0, 3));
  }

  @Test
  void refusesRequestsWithoutPastScheduledTimes() {
    simulation.apply(JobSamples.once("a", in(20)));
    ProblemException once =
        assertThrows(
            ProblemException.class,
            () ->
                simulation.askServices(services ->
                    services.redeliveries().plan(new JobId("a"), span(-1, 0, null, false))));
    assertEquals(Problem.Kind.CONFLICT, once.problem().kind());
    ProblemException later =
        assertThrows(ProblemException.class, () -> backfill(span(-1, 90, null, false)));
    assertTrue(later.getMessage().contains("/to"), later.getMessage());
    simulation.apply(new JobCommand.CancelJob(new JobId("r"), null, List.of()));
    assertThrows(ProblemException.class, () -> backfill(span(-1, 0, null, false)));
  }
}
