package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// "Retry now", and how a job shows that it is retrying.
@Tag("extended")
class RetryNowTest {
  private static final Response FAILS =
      new Response(503, Duration.ofMillis(3), Duration.ofMinutes(30));
  private static final Response SUCCEEDS = new Response(200, Duration.ofMillis(3));

  @TempDir Path directory;
  private Simulation simulation;

  @AfterEach
  void close() {
    simulation.close();
  }

  private void advance(int seconds) {
    simulation.advance(Duration.ofSeconds(seconds));
  }

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> FAILS;
  }

  private void failOnce() {
    simulation.apply(JobSamples.once("a", in(1)));
    advance(20);
  }

  private void retry(@Nullable IdempotencyKey key) {
    simulation.askServices(
        services -> services.deliveries().retryNow(new JobId("a"), key, Precondition.none()));
  }

  private String refusal() {
    Problem problem = assertThrows(ProblemException.class, () -> retry(null)).problem();
    assertEquals(Problem.Kind.CONFLICT, problem.kind());
    return problem.detail();
  }

  private @Nullable PendingRetry pending() {
    return simulation.scheduler().services().jobs().pendingRetry(simulation.job("a"));
  }

  private List<Integer> attempts() {
    return simulation.deliveries().stream().map(Delivery::attempt).toList();
  }

  @Test
  void theRetryStartsNowUnderTheSameWebhookIdAndIsNotRepeatedLater() {
    failOnce();
    simulation.receiver = _ -> SUCCEEDS;
    retry(null);
    advance(3_600);
    assertEquals(List.of(in(1), in(20).plusMillis(1)), simulation.arrivals("a"));
    assertEquals(List.of(1, 2), attempts());
    assertEquals(1, simulation.deliveries().stream().map(Delivery::executionId).distinct().count());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertNull(pending());
    assertTrue(refusal().endsWith("it is completed"));
  }

  @Test
  void aJobShowsItsNextAttemptAndKeepsItsStatus() {
    failOnce();
    int limit = simulation.job("a").spec().retry().maxAttempts();
    assertEquals(new PendingRetry(in(1_801).plusMillis(3), 1, limit, false), pending());
    assertEquals(JobStatus.IN_PROGRESS, simulation.job("a").status());
  }

  @Test
  void theFilterSeparatesRetryingJobsInBothDirections() {
    simulation.apply(JobSamples.once("waits", in(900)));
    simulation.apply(JobSamples.once("a", in(1)));
    simulation.apply(JobSamples.once("later", in(900)));
    simulation.apply(JobSamples.once("b", in(2)));
    advance(5);
    assertEquals(List.of("a", "b"), listed(true, false));
    assertEquals(List.of("b", "a"), listed(true, true));
    assertEquals(List.of("waits", "later"), listed(false, false));
    assertEquals(List.of("later", "waits"), listed(false, true));
  }

  private List<String> listed(boolean retrying, boolean newestFirst) {
    JobFilter filter =
        new JobFilter(
            Set.of(), null, Map.of(), Set.of(), null, Set.of(), newestFirst, null, retrying, null);
    return simulation.store().reader().jobs(filter, 0, 10).stream()
        .map(job -> job.id().value())
        .toList();
  }

  @Test
  void aFirstAttemptIsNeverMoved() {
    simulation.apply(JobSamples.once("a", in(60)));
    assertTrue(refusal().contains("isn't waiting for a retry"));
    advance(30);
    assertEquals(List.of(), attempts());
  }

  @Test
  void anAttemptInFlightIsNotStartedTwice() {
    failOnce();
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(3));
    retry(null);
    advance(1);
    assertTrue(refusal().endsWith("an attempt is in flight"));
    advance(60);
    assertEquals(List.of(1, 2), attempts());
  }

  @Test
  void aRetryThatBecomesDueWhileTheRequestIsBeingLoggedStartsOnce() {
    failOnce();
    Instant due = Objects.requireNonNull(pending()).nextAttemptAt();
    simulation.advance(Duration.between(simulation.now(), due.minusMillis(100)));
    simulation.receiver = _ -> new Response(200, Duration.ofSeconds(3));
    simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofMillis(500));
    simulation.post(
        new ManualRunCommand.RetryJob(new JobId("a"), null, List.of(), false, List.of()));
    advance(60);
    assertEquals(List.of(1, 2), attempts());
  }

  @Test
  void aRepeatedRequestWithTheSameKeyUsesNoFurtherAttempt() {
    failOnce();
    IdempotencyKey key = new IdempotencyKey("k", "f");
    retry(key);
    advance(5);
    retry(key);
    advance(5);
    assertEquals(List.of(1, 2), attempts());
  }

  @Test
  void aPausedQueueStillHoldsTheRetry() {
    simulation.receiver = _ -> new Response(500, Duration.ofMillis(3), Duration.ofMinutes(30));
    simulation.apply(JobSamples.in(new QueuePlacement("q", 0, "key"), JobSamples.once("a", in(1))));
    advance(20);
    simulation.apply(new QueueCommand.PauseQueue("q", true, null));
    retry(null);
    advance(20);
    retry(null);
    assertEquals(List.of(1), attempts());
    assertEquals(in(20).plusMillis(1), Objects.requireNonNull(pending()).nextAttemptAt());
    simulation.apply(new QueueCommand.PauseQueue("q", false, null));
    advance(1);
    assertEquals(List.of(1, 2), attempts());
  }

  @Test
  void aPausedJobIsRetriedAndStaysPaused() {
    failOnce();
    simulation.apply(new PauseCommand.PauseJob(new JobId("a"), null, List.of()));
    retry(null);
    advance(1);
    assertEquals(List.of(1, 2), attempts());
    assertEquals(JobStatus.PAUSED, simulation.job("a").status());
  }

  @Test
  void theRequestSurvivesACrash() {
    failOnce();
    retry(null);
    simulation.crash();
    advance(5);
    assertEquals(List.of(1, 2), attempts());
  }
}
