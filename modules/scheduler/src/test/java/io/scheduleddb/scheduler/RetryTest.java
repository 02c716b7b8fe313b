package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The default retry behavior.
class RetryTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Makes the receiver respond with 503 until `back`.
  private void awayUntil(Instant back) {
    simulation.receiver =
        _ -> new Response(simulation.now().isBefore(back) ? 503 : 200, Duration.ofMillis(3));
  }

  private void create(JobDraft draft) {
    simulation.ask(jobs -> jobs.create(draft));
  }

  private void create(Duration interval) {
    create(JobSamples.draft("r", interval, in(0), Bounds.NONE));
  }

  private Execution execution(int second) {
    return simulation.history("r").stream()
        .filter(each -> each.due().equals(in(second)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("extended")
  void noExecutionIsLostWhileAReceiverIsDownForAnHour() {
    awayUntil(in(3_600));
    create(JobSamples.draft("a", in(5)));
    simulation.advance(Duration.ofHours(3));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertTrue(simulation.arrivals("a").size() < 12, "not every few seconds");
  }

  @Test
  void retriesEndBeforeTheNextExecution() {
    awayUntil(in(290));
    create(MINUTE);
    simulation.advance(Duration.ofSeconds(400));
    for (int due = 60; due < 240; due += 60) {
      Execution failed = execution(due);
      assertEquals(Outcome.FAILED, failed.outcome());
      assertTrue(failed.attempts().size() >= 5, failed.toString());
      assertEquals(
          "not retried, because the next execution starts at " + in(due + 60), failed.reason());
      Instant last = failed.attempts().getLast().result().startedAt();
      assertTrue(!last.isAfter(in(due + 30)), "a call has time to end");
    }
    assertEquals(Outcome.COMPLETED, execution(300).outcome());
  }

  @Test
  @Tag("extended")
  void anExecutionIsTriedUntilShortlyBeforeTheNext() {
    simulation.receiver =
        call ->
            new Response(
                simulation.now().isBefore(call.due().plusSeconds(50 * 60)) ? 503 : 200,
                Duration.ofMillis(3));
    create(HOUR);
    simulation.advance(HOUR.multipliedBy(8));
    assertEquals(7, simulation.outcomes("r").stream().filter(Outcome.COMPLETED::equals).count());
  }

  @Test
  @Tag("extended")
  void nothingIsSkippedWhileTheReceiverFailsAndHangs() {
    simulation.receiver =
        call ->
            call.attempt() < 5
                ? new Response(503, Duration.ofMillis(3))
                : new Response(0, Duration.ofSeconds(30));
    create(Duration.ofMinutes(2));
    simulation.advance(HOUR);
    assertEquals(0, simulation.outcomes("r").stream().filter(Outcome.SKIPPED::equals).count());
  }

  private static JobDraft retrying(JobDraft draft, String... causes) {
    return draft.with(JobSchema.RETRY_ON, new RetryOn(List.of(causes)));
  }

  @Test
  void aJobChoosesWhichResponsesAreFinal() {
    simulation.receiver =
        call -> new Response(call.attempt() < 3 ? 409 : 503, Duration.ofMillis(3));
    create(JobSamples.draft("usual", in(5)));
    create(retrying(JobSamples.draft("rollout", in(5)), "409"));
    create(retrying(JobSamples.draft("more", in(5)), "default", "409"));
    simulation.advance(MINUTE);
    assertEquals(1, simulation.arrivals("usual").size());
    assertEquals(3, simulation.arrivals("rollout").size());
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("rollout"));
    assertTrue(simulation.arrivals("more").size() > 3);
  }

  @Test
  void aJobIsPausedByA410OnlyWhenThatIsFinal() {
    simulation.receiver =
        call -> new Response(call.attempt() < 3 ? 410 : 200, Duration.ofMillis(3));
    create(retrying(JobSamples.draft("r", MINUTE, in(0), Bounds.NONE), "410"));
    simulation.advance(MINUTE.multipliedBy(2));
    assertEquals(Outcome.COMPLETED, execution(60).outcome());
    assertEquals(JobStatus.PENDING, simulation.job("r").status());
  }

  @Test
  void aRetryAfterResponseUsesNoAttempt() {
    simulation.receiver =
        call ->
            new Response(
                call.attempt() <= 20 ? 429 : call.attempt() == 21 ? 503 : 200,
                Duration.ofMillis(3),
                MINUTE);
    simulation.apply(JobSamples.once("r", in(5)));
    simulation.advance(HOUR);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("r"));
    List<Instant> calls = simulation.arrivals("r");
    assertEquals(22, calls.size());
    assertEquals(
        MINUTE, simulation.history("r").getFirst().attempts().getFirst().result().retryAfter());
  }

  @Test
  void aRequestedDelayIsNotShortenedToFitBeforeTheNextExecution() {
    simulation.receiver = _ -> new Response(429, Duration.ofMillis(3), HOUR);
    create(JobSamples.draft("r", MINUTE.multipliedBy(30), in(5), Bounds.NONE));
    simulation.advance(MINUTE.multipliedBy(30));
    assertEquals(1, simulation.arrivals("r").size());
  }

  @Test
  void aSingleAttemptIsNotRetriedEvenWithRetryAfter() {
    simulation.receiver = _ -> new Response(429, Duration.ofMillis(3), MINUTE);
    JobDraft draft = JobSamples.draft("r", in(5));
    create(draft.with(JobSchema.MAX_ATTEMPTS, 1L));
    simulation.advance(HOUR);
    assertEquals(1, simulation.arrivals("r").size());
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("r"));
  }

  @Test
  @Tag("extended")
  void retryAfterIsHonoredForADay() {
    simulation.receiver = _ -> new Response(429, Duration.ofMillis(3), HOUR);
    simulation.apply(JobSamples.once("r", in(5)));
    simulation.advance(HOUR.multipliedBy(30));
    assertEquals(List.of(Outcome.FAILED), simulation.outcomes("r"));
    assertEquals(24 + 3, simulation.arrivals("r").size());
  }

  /// No node is running when the next attempt and the next execution become due.
  @Test
  @Tag("extended")
  void aLateRetryAfterAnOutageDoesNotSkipTheNextExecution() {
    for (int minutes : new int[] {0, 5}) {
      simulation.receiver =
          _ ->
              simulation.now().isBefore(in(2 * 86_400))
                  ? new Response(503, Duration.ofMillis(3))
                  : new Response(200, Duration.ofSeconds(5));
      String id = "r" + minutes;
      create(JobSamples.draft(id, HOUR.multipliedBy(24), in(0), Bounds.NONE));
      simulation.sleep(Duration.between(simulation.now(), in(86_400 - 1)));
      simulation.advance(HOUR);
      simulation.sleep(Duration.between(simulation.now(), in(2 * 86_400 + 60 * minutes + 2)));
      simulation.crash();
      simulation.advance(MINUTE);
      assertEquals(List.of(Outcome.FAILED, Outcome.COMPLETED), simulation.outcomes(id));
      close();
      simulation = new Simulation(directory.resolve(id), 1);
    }
  }

  @Test
  void aTriggerReplacesAnExecutionInALongBackoff() {
    awayUntil(in(86_400 + 1_150));
    create(
        JobSamples.draft("r", HOUR.multipliedBy(24), in(0), Bounds.NONE)
            .with(JobSchema.MISFIRE_POLICY, Misfire.FIRE_LAST));
    simulation.sleep(HOUR.multipliedBy(24).minus(MINUTE));
    simulation.advance(MINUTE.multipliedBy(21));
    Execution open = execution(86_400);
    assertEquals(null, open.outcome());
    simulation.ask(jobs -> jobs.trigger(new JobId("r"), null, null, null, Precondition.none()));
    simulation.advance(MINUTE);
    assertEquals(
        List.of(Outcome.CANCELLED, Outcome.COMPLETED), simulation.outcomes("r").subList(0, 2));
    assertNotNull(execution(86_400).reason());
  }
}
