package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A late retry is dropped only if its job has both `retry.max_age` and `misfire_max_age`.
class ExpiringRetriesTest {

  private static final Duration AGE = Duration.ofMinutes(1);

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    workers.advance(1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static JobValues expiring() {
    return new JobValues().set(JobSchema.MAX_AGE, AGE).set(JobSchema.MISFIRE_MAX_AGE, AGE);
  }

  private void failOnceAndLeave() {
    workers.advance(1);
    workers.report(workers.take(), LeaseFixture.FAIL);
    workers.advance(70);
  }

  @Test
  void aRetryWithoutAWorkerFailsAtItsDeadlineButARedeliveryDoesNot() {
    workers.request("a", expiring());
    failOnceAndLeave();
    Execution failed = simulation.history("a").getFirst();
    assertEquals(RetryRules.EXPIRED, failed.reason());
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
    simulation.askServices(services ->
        services
            .redeliveries()
            .redeliver(
                new JobId("a"),
                failed.due(),
                RedeliveryOptions.because(null),
                null,
                Precondition.none()));
    failOnceAndLeave();
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void maxAgeAloneKeepsALateRetry() {
    workers.request("a", new JobValues().set(JobSchema.MAX_AGE, AGE));
    failOnceAndLeave();
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aCallIsNotRetriedAfterAnOutage() {
    simulation.receiver = _ -> new SimulatedCallSender.Response(503, Duration.ofMillis(3));
    workers.request("a", expiring().set(JobSchema.WEBHOOK_URL, "http://receiver.test/"));
    workers.advance(18);
    int calls = simulation.arrivals("a").size();
    simulation.sleep(Duration.ofHours(1));
    simulation.crash();
    workers.advance(20);
    assertEquals(calls, simulation.arrivals("a").size());
    assertEquals(JobStatus.FAILED, simulation.job("a").status());
  }

  @Test
  void aRetryThatHasSnoozedContinues() {
    workers.request("a", expiring());
    workers.advance(1);
    workers.report(workers.take(), LeaseFixture.FAIL);
    workers.advance(5);
    workers.report(workers.take(), new LeaseReport.Snooze(AGE, null));
    workers.advance(200);
    assertEquals(List.of("a"), workers.polledIds());
  }

  @Test
  void aQueuedRetryIsKeptDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    workers.request("a", expiring());
    failOnceAndLeave();
    assertEquals(List.of("a"), workers.polledIds());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void aPauseDoesNotExtendTheFirstAttempt(int delaySeconds) {
    workers.request("a", expiring().set(JobSchema.DELAY, Duration.ofSeconds(delaySeconds)));
    workers.advance(1);
    simulation.askServices(
        services -> services.pauses().pause(new JobId("a"), null, null, null, Precondition.none()));
    workers.advance(100);
    simulation.resume("a");
    workers.advance(5);
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("a"));
  }
}
