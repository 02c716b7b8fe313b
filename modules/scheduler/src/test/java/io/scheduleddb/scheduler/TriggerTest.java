package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Triggering jobs.
class TriggerTest {
  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofMillis(1_500));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private static Duration seconds(int count) {
    return Duration.ofSeconds(count);
  }

  private Reply.Placed trigger(String id, @Nullable Overlap overlap) {
    return simulation.ask(
        jobs -> jobs.trigger(new JobId(id), overlap, "asked", null, Precondition.none()));
  }

  private void every(int interval, Overlap overlap) {
    Policies policies = new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE);
    simulation.apply(JobSamples.every("r", seconds(interval), in(0), policies, Bounds.NONE));
  }

  private List<Instant> dues(String id) {
    return simulation.history(id).stream().map(Execution::due).toList();
  }

  private static Instant at(int millis) {
    return in(0).plusMillis(millis);
  }

  @Test
  void doesNotAffectTheSchedule() {
    every(10, Overlap.SKIP);
    Reply.Placed placed = trigger("r", null);
    assertEquals(at(1_500), placed.due());
    simulation.advance(seconds(20));
    assertEquals(List.of(at(1_500), in(10), in(20)), simulation.arrivals("r"));
    assertEquals(List.of(at(1_500), in(10), in(20)), dues("r"));
    Execution first = simulation.history("r").getFirst();
    assertEquals(Origin.TRIGGERED, first.origin());
    assertEquals("asked", first.reason());
    assertEquals(Origin.SCHEDULED, simulation.history("r").get(1).origin());
    assertEquals(3, simulation.job("r").executions(), "those of the schedule");
  }

  @Test
  void eachTriggerGetsItsOwnInstant() {
    every(10, Overlap.ALLOW);
    simulation.advance(Duration.ofMillis(8_500));
    assertEquals(at(10_001), trigger("r", null).due(), "not that of the schedule");
    assertEquals(at(10_002), trigger("r", null).due());
    simulation.advance(seconds(15));
    assertEquals(List.of(in(10), at(10_001), at(10_002), in(20)), simulation.arrivals("r"));
  }

  @Test
  void aRequestCanHaveItsOwnOverlapPolicy() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(30));
    every(10, Overlap.SKIP);
    simulation.advance(seconds(10));
    Instant skipped = trigger("r", Overlap.SKIP).due();
    simulation.advance(Duration.ofMillis(10));
    trigger("r", Overlap.ALLOW);
    simulation.advance(Duration.ofMillis(10));
    trigger("r", Overlap.QUEUE);
    simulation.advance(seconds(1));
    assertEquals(List.of(in(10), at(11_510)), simulation.arrivals("r"));
    assertEquals(Outcome.SKIPPED, outcome(skipped));
    simulation.advance(seconds(32));
    assertEquals(at(41_510), simulation.arrivals("r").get(2), "after the last before it");
  }

  private Outcome outcome(Instant due) {
    return simulation.history("r").stream()
        .filter(each -> each.due().equals(due))
        .findFirst()
        .orElseThrow()
        .outcome();
  }

  /// An execution from a pause is due before the trigger, and is open when the next leader
  /// evaluates both.
  @Test
  void isNotSkippedWhenItMayHaveBeenCalled() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(5));
    every(10, Overlap.SKIP);
    simulation.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    simulation.advance(seconds(10));
    Instant triggered = trigger("r", null).due();
    simulation.advance(seconds(1));
    assertEquals(List.of(triggered), simulation.arrivals("r"));
    simulation.askServices(services ->
        services.pauses().resume(new JobId("r"), Misfire.FIRE_ALL, null, Precondition.none()));
    simulation.crash();
    simulation.advance(seconds(30));
    assertEquals(Outcome.COMPLETED, outcome(in(10)));
    assertEquals(Outcome.COMPLETED, outcome(triggered));
  }

  @Test
  void aPendingJobIsDeliveredNowInstead() {
    simulation.apply(JobSamples.once("a", in(100)));
    assertEquals(at(1_500), trigger("a", null).due());
    simulation.advance(seconds(200));
    assertEquals(List.of(at(1_500)), simulation.arrivals("a"));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void aFinishedJobIsDeliveredAgain() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(400, Duration.ofMillis(1));
    simulation.apply(JobSamples.once("a", in(1)));
    simulation.advance(seconds(1));
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(1));
    assertEquals(JobStatus.PENDING, trigger("a", null).job().status());
    simulation.advance(seconds(1));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
    assertEquals(List.of(Outcome.FAILED, Outcome.COMPLETED), simulation.outcomes("a"));
  }

  @Test
  void aJobThatIsAlreadyDueIsNotDeliveredTwice() {
    simulation.confirmed = () -> false;
    simulation.apply(JobSamples.once("a", in(1)));
    simulation.advance(seconds(1));
    Reply.Placed placed = trigger("a", null);
    assertEquals(in(1), placed.due());
    assertEquals(Origin.SCHEDULED, placed.origin());
    simulation.confirmed = () -> true;
    simulation.advance(seconds(1));
    assertEquals(List.of(in(1)), dues("a"));
  }

  @Test
  void aCallInFlightContinuesAndAnotherFollows() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, seconds(5));
    simulation.apply(JobSamples.once("a", in(2)));
    simulation.advance(seconds(1));
    trigger("a", null);
    simulation.advance(seconds(3));
    assertEquals(JobStatus.PENDING, simulation.job("a").status());
    simulation.advance(seconds(7));
    assertEquals(List.of(Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void aPausedScheduleStaysPausedAndAPausedOneTimeJobFinishes() {
    every(10, Overlap.SKIP);
    simulation.apply(JobSamples.once("a", in(100)));
    for (String id : List.of("r", "a")) {
      simulation.apply(new PauseCommand.PauseJob(new JobId(id), null, List.of()));
      trigger(id, null);
    }
    simulation.advance(seconds(30));
    assertEquals(List.of(at(1_500)), simulation.arrivals("r"));
    assertEquals(JobStatus.PAUSED, simulation.job("r").status());
    simulation.advance(seconds(100));
    assertEquals(List.of(at(1_500)), simulation.arrivals("a"));
    assertEquals(JobStatus.COMPLETED, simulation.job("a").status());
  }

  @Test
  void aCancelledJobCannotBeTriggered() {
    simulation.apply(JobSamples.once("a", in(100)));
    simulation.apply(new JobCommand.CancelJob(new JobId("a"), null, List.of()));
    ProblemException refusal = assertThrows(ProblemException.class, () -> trigger("a", null));
    assertEquals(Problem.Kind.CONFLICT, refusal.problem().kind());
    assertThrows(ProblemException.class, () -> trigger("none", null));
  }

  @Test
  void aCancelEndsATriggeredExecution() {
    simulation.confirmed = () -> false;
    every(10, Overlap.SKIP);
    trigger("r", null);
    simulation.apply(new JobCommand.CancelJob(new JobId("r"), "no", List.of()));
    simulation.confirmed = () -> true;
    simulation.advance(seconds(20));
    assertEquals(List.of(), simulation.deliveries());
    assertEquals(
        List.of(Origin.TRIGGERED, Origin.SCHEDULED),
        simulation.history("r").stream().map(Execution::origin).toList());
    assertEquals(List.of(Outcome.CANCELLED, Outcome.CANCELLED), simulation.outcomes("r"));
  }

  @Test
  void aRepeatedRequestIsAppliedOnce() {
    every(10, Overlap.ALLOW);
    IdempotencyKey key = new IdempotencyKey("k", "print");
    ManualRunCommand.TriggerJob trigger =
        new ManualRunCommand.TriggerJob(
            new JobId("r"), at(1_500), null, null, key, List.of(), null);
    Reply first = simulation.apply(trigger);
    simulation.advance(seconds(3));
    Reply again =
        simulation.apply(
            new ManualRunCommand.TriggerJob(
                new JobId("r"), at(4_500), null, null, key, List.of(), null));
    assertEquals(
        assertInstanceOf(Reply.Placed.class, first).due(),
        assertInstanceOf(Reply.Placed.class, again).due());
    simulation.advance(seconds(3));
    assertEquals(1, simulation.deliveries().size());
    IdempotencyKey other = new IdempotencyKey("k", "other");
    Reply reused =
        simulation.apply(
            new ManualRunCommand.TriggerJob(
                new JobId("r"), at(4_500), null, null, other, List.of(), null));
    assertEquals(
        Problem.Kind.KEY_REUSED, assertInstanceOf(Reply.Refused.class, reused).problem().kind());
  }

  @Test
  void survivesACrashBeforeItStarts() {
    every(10, Overlap.SKIP);
    simulation.confirmed = () -> false;
    trigger("r", null);
    simulation.crash();
    simulation.confirmed = () -> true;
    simulation.advance(seconds(5));
    assertEquals(1, simulation.deliveries().size());
    assertEquals(List.of(at(1_500)), dues("r"));
  }
}
