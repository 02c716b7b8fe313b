package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.NightlyJob.night;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A one-time job has one pending execution, regardless of the requests during its backoff.
class PendingExecutionTest {
  @TempDir Path directory;
  private Simulation simulation;
  private NightlyJob job;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    job = new NightlyJob(simulation);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  /// Lets the job's first attempt fail, with a backoff of an hour. Returns its scheduled time.
  private Instant failOnce() {
    job.set(JobSchema.CRON_EXPRESSION, null)
        .set(JobSchema.TIMESTAMP, Simulation.START)
        .set(JobSchema.PAYLOAD, "1")
        .set(JobSchema.CONCURRENCY_KEY, "account")
        .set(JobSchema.INITIAL_BACKOFF, Duration.ofHours(1))
        .put();
    GrantedLease lease = job.take();
    job.report(lease, LeaseFixture.FAIL);
    return lease.due();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTriggerStartsTheRetry(boolean isPaused) {
    Instant due = failOnce();
    if (isPaused) {
      job.pause(null);
    }
    assertEquals(due, job.trigger(null));
    assertEquals(List.of(due), job.work());
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aNewTimeMovesTheRetryAndFreesItsKey(boolean isPaused) {
    Instant due = failOnce();
    if (isPaused) {
      job.pause(null);
    }
    job.set(JobSchema.TIMESTAMP, night(3)).put();
    if (isPaused) {
      job.resume(null);
    }
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.request("other", new JobValues().set(JobSchema.CONCURRENCY_KEY, "account"));
    assertEquals(1, job.work().size(), "the other job has the key");
    job.waitThrough(2);
    assertEquals(List.of(), job.work());
    job.waitThrough(3);
    assertEquals(List.of(due), job.work());
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job"));
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @Test
  void aMovedRetryHasItsTimeLimitsFromTheNewTime() {
    job.set(JobSchema.MAX_AGE, Duration.ofHours(5)).set(JobSchema.MAX_ATTEMPTS, 2L);
    Instant due = failOnce();
    job.set(JobSchema.TIMESTAMP, night(1)).put();
    job.waitThrough(1);
    job.report(job.take(), LeaseFixture.FAIL);
    simulation.sleep(Duration.ofHours(2));
    assertEquals(List.of(due), job.work());
  }

  @Test
  void anotherPayloadSupersedesTheRetry() {
    failOnce();
    job.set(JobSchema.TIMESTAMP, night(1)).set(JobSchema.PAYLOAD, "2").put();
    job.waitThrough(1);
    assertEquals(List.of(night(1)), job.work());
    assertEquals(List.of(Outcome.CANCELLED, Outcome.COMPLETED), simulation.outcomes("job"));
  }

  @Test
  void requestsDuringARunCauseOneMoreThatWaitsForIt() {
    job.set(JobSchema.CRON_EXPRESSION, null).set(JobSchema.DELAY, Duration.ZERO).put();
    GrantedLease running = job.take();
    for (int request = 2; request <= 4; request++) {
      job.set(JobSchema.PAYLOAD, Integer.toString(request)).put();
      assertEquals(List.of(), job.work());
    }
    job.report(running, LeaseFixture.COMPLETE);
    GrantedLease next = job.take();
    assertEquals("4", next.payload());
    job.report(next, LeaseFixture.COMPLETE);
    assertEquals(List.of(), job.work());
  }

  @Test
  void triggersWithDifferentPayloadsEachRun() {
    failOnce();
    List<Instant> triggered = List.of(job.trigger("2"), job.trigger("3"), job.trigger("4"));
    assertEquals(triggered, job.work());
    assertEquals(JobStatus.COMPLETED, simulation.job("job").status());
  }

  @Test
  void aTriggerAddsAConcurrentExecutionDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    job.set(JobSchema.CRON_EXPRESSION, null).set(JobSchema.DELAY, Duration.ZERO).put();
    job.take();
    assertEquals(List.of(job.trigger(null)), job.work());
  }
}
