package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.RedeliveryService.Redelivered;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Redelivering finished executions. Receivers fail permanently (400) until a test repairs them.
class RedeliveryTest {
  private static final HistoryEntry.Filter FAILED =
      new HistoryEntry.Filter(Set.of(Outcome.FAILED), null, Map.of(), null, null);

  @TempDir Path directory;
  private Simulation simulation;
  private int status = 400;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(status, Duration.ofSeconds(1));
    simulation.advance(Duration.ofMillis(500));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  private void every(int seconds) {
    simulation.apply(JobSamples.every("r", Duration.ofSeconds(seconds), in(0)));
  }

  private Reply.Placed redeliver(String id, Instant due, @Nullable IdempotencyKey key) {
    return simulation.askServices(services ->
        services
            .redeliveries()
            .redeliver(
                new JobId(id), due, RedeliveryOptions.because("mended"), key, Precondition.none()));
  }

  private Problem refused(String id, Instant due) {
    return assertThrows(ProblemException.class, () -> redeliver(id, due, null)).problem();
  }

  private Redelivered redeliverAll(HistoryEntry.@Nullable Place after, int limit) {
    return simulation.askServices(services ->
        services
            .redeliveries()
            .redeliver(FAILED, after, limit, RedeliveryOptions.because("mended")));
  }

  private Execution execution(String id, Instant due) {
    return simulation.history(id).stream()
        .filter(e -> e.due().equals(due))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void redeliversWithTheSameWebhookId() {
    every(10);
    advance(12);
    assertEquals(Outcome.FAILED, execution("r", in(10)).outcome());
    status = 200;
    Reply.Placed placed = redeliver("r", in(10), null);
    assertEquals(Origin.REDELIVERED, placed.origin());
    assertNull(execution("r", in(10)).outcome(), "open again");
    advance(2);
    Execution execution = execution("r", in(10));
    assertEquals(Outcome.COMPLETED, execution.outcome());
    assertEquals(Origin.REDELIVERED, execution.origin());
    assertEquals("mended", execution.reason());
    assertEquals(List.of(1, 2), execution.attempts().stream().map(Attempt::number).toList());
    List<Delivery> made = simulation.deliveries();
    assertEquals(made.getFirst().executionId(), made.getLast().executionId());
    advance(10);
    assertEquals(Outcome.COMPLETED, execution("r", in(20)).outcome(), "the schedule goes on");
  }

  @Test
  void aRedeliveryGetsAllRetriesAgain() {
    status = 500;
    simulation.apply(JobSamples.once("a", in(2)));
    advance(60);
    assertEquals(3, execution("a", in(2)).attempts().size());
    redeliver("a", in(2), null);
    assertEquals(JobStatus.PENDING, simulation.job("a").status());
    advance(60);
    assertEquals(6, execution("a", in(2)).attempts().size());
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
    status = 200;
    redeliver("a", in(2), null);
    advance(2);
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void refusesAnUnfinishedExecution() {
    every(10);
    advance(10);
    assertEquals(Problem.Kind.CONFLICT, refused("r", in(10)).kind(), "under way");
    assertEquals(Problem.Kind.NOT_FOUND, refused("r", in(5)).kind(), "no such instant");
    assertEquals(Problem.Kind.CONFLICT, refused("r", in(20)).kind(), "to come");
    assertEquals(Problem.Kind.NOT_FOUND, refused("none", in(10)).kind());
    advance(2);
    simulation.apply(new JobCommand.CancelJob(new JobId("r"), null, List.of()));
    assertEquals("job \"r\" is cancelled", refused("r", in(10)).detail());
    simulation.apply(new JobCommand.DeleteJob(new JobId("r")));
    assertEquals(Problem.Kind.NOT_FOUND, refused("r", in(10)).kind());
  }

  @Test
  void aRepeatedRequestIsAppliedOnce() {
    every(10);
    advance(12);
    IdempotencyKey key = new IdempotencyKey("k", "print");
    redeliver("r", in(10), key);
    advance(2);
    assertEquals(in(10), redeliver("r", in(10), key).due());
    advance(2);
    assertEquals(2, simulation.deliveries().size());
  }

  @Test
  void yieldsToDueExecutionsAndDelaysNone() {
    every(10);
    advance(12);
    status = 200;
    simulation.receiver =
        delivery ->
            new SimulatedCallSender.Response(
                200, Duration.ofSeconds(delivery.attempt() > 1 ? 30 : 3));
    advance(8);
    redeliver("r", in(10), null);
    advance(60);
    assertEquals(
        List.of(in(10), in(20), in(23).plusMillis(3), in(30), in(40), in(50), in(60), in(70))
            .subList(1, 2),
        simulation.arrivals("r").subList(1, 2));
    assertEquals(in(20).plusSeconds(3), simulation.arrivals("r").get(2));
    assertEquals(in(30), simulation.arrivals("r").get(3), "while the redelivery takes its time");
  }

  @Test
  void redeliversAllFailuresPageByPage() {
    for (int i = 0; i < 5; i++) {
      simulation.apply(JobSamples.once("a" + i, in(2)));
    }
    every(2);
    advance(10);
    simulation.apply(new JobCommand.CancelJob(new JobId("r"), null, List.of()));
    advance(3);
    int cancelled = (int) simulation.outcomes("r").stream().filter(Outcome.FAILED::equals).count();
    status = 200;
    Redelivered part = redeliverAll(null, 3);
    int taken = part.taken();
    int left = part.left();
    while (part.next() != null) {
      part = redeliverAll(part.next(), 3);
      taken += part.taken();
      left += part.left();
    }
    assertEquals(5, taken);
    assertEquals(cancelled, left, "those of a cancelled job");
    assertEquals(new Redelivered(0, cancelled, 0, 0, null), redeliverAll(null, 100), "none twice");
    advance(5);
    for (int i = 0; i < 5; i++) {
      assertEquals(JobStatus.COMPLETED, simulation.job("a" + i).status());
    }
  }

  @Test
  void aNewFailureIsLeftToTheNextRequest() {
    simulation.apply(JobSamples.once("a", in(1)));
    simulation.apply(JobSamples.once("b", in(2)));
    advance(5);
    Redelivered first = redeliverAll(null, 1);
    advance(5);
    Redelivered second = redeliverAll(first.next(), 9);
    assertEquals(1, second.taken(), "the first has failed again, but lies before the cursor");
    assertNull(second.next());
  }

  @Test
  void survivesACrashBeforeItStarts() {
    every(10);
    advance(12);
    status = 200;
    simulation.confirmed = () -> false;
    redeliver("r", in(10), null);
    simulation.crash();
    simulation.confirmed = () -> true;
    advance(5);
    assertEquals(Outcome.COMPLETED, execution("r", in(10)).outcome());
    assertEquals(2, simulation.deliveries().size());
  }

  @Test
  void waitsWhileItsJobIsPaused() {
    every(10);
    advance(12);
    status = 200;
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    redeliver("r", in(10), null);
    advance(20);
    assertEquals(1, simulation.deliveries().size());
    assertNull(execution("r", in(10)).outcome());
    simulation.resume("r");
    advance(3);
    assertEquals(Outcome.COMPLETED, execution("r", in(10)).outcome());
  }

  /// The redelivery gets a 410 while the execution of the new schedule waits for its second
  /// attempt.
  @Test
  void aPauseByTheReceiverHoldsStartedExecutions() {
    simulation.apply(JobSamples.once("a", in(1)));
    advance(5);
    simulation.receiver =
        delivery ->
            delivery.due().equals(in(1))
                ? new SimulatedCallSender.Response(410, Duration.ofSeconds(3))
                : new SimulatedCallSender.Response(
                    status, Duration.ofMillis(5), Duration.ofSeconds(9));
    status = 429;
    redeliver("a", in(1), null);
    simulation.ask(jobs -> jobs.replace(JobSamples.draft("a", in(6)), Precondition.none()));
    advance(5);
    status = 200;
    advance(10);
    assertEquals(JobStatus.PAUSED, simulation.job("a").status());
    simulation.resume("a");
    advance(1);
    assertEquals(List.of(Outcome.FAILED, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void reportsMissingJobsByName() {
    HistoryEntry.Filter filter =
        new HistoryEntry.Filter(
            Set.of(Outcome.FAILED), new JobId("billing/r"), Map.of(), null, null);
    ProblemException refusal =
        assertThrows(
            ProblemException.class,
            () ->
                simulation.askServices(services ->
                    services.redeliveries().settled(filter, null, 9, Consistency.LOCAL)));
    assertEquals("there is no job \"r\"", refusal.problem().detail());
  }

  /// Sets up a job that is a minute behind, and whose execution at 30 s is open: it was cancelled
  /// before it was due, and is now being redelivered.
  private void openAheadOfItsSchedule(Misfire misfire) {
    status = 200;
    every(30);
    simulation.ask(jobs -> jobs.cancel(new JobId("r"), null, Precondition.none()));
    replace(10, misfire);
    simulation.sleep(Duration.ofSeconds(61));
    redeliver("r", in(30), null);
  }

  private void replace(int seconds, Misfire misfire) {
    JobDraft draft = JobSamples.draft("r", Duration.ofSeconds(seconds), in(0), Bounds.NONE);
    simulation.ask(
        jobs -> jobs.replace(draft.with(JobSchema.MISFIRE_POLICY, misfire), Precondition.none()));
  }

  private void assertDeliveredOnce(Instant due) {
    advance(30);
    assertEquals(
        1, simulation.deliveries().stream().filter(call -> call.due().equals(due)).count());
    assertEquals(
        Outcome.COMPLETED, simulation.store().reader().outcome(simulation.job("r").number(), due));
  }

  @Test
  void aReopenedExecutionIsNotMissedTogetherWithAdjacentOnes() {
    openAheadOfItsSchedule(Misfire.SKIP);
    assertDeliveredOnce(in(30));
  }

  @Test
  void aReopenedExecutionGetsNoSecondEntryWhenItsJobIsReplaced() {
    openAheadOfItsSchedule(Misfire.FIRE_ALL);
    replace(3_600, Misfire.FIRE_ALL);
    assertDeliveredOnce(in(30));
  }
}
