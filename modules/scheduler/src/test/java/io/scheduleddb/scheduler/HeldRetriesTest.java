package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.ScenarioJob.Kind;
import io.scheduleddb.scheduler.ScenarioJob.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests a pause with `hold_retries`. The first attempt starts at second 2, and its backoff is 30
/// seconds.
@Tag("extended")
class HeldRetriesTest {

  @TempDir Path directory;
  private Simulation simulation;
  private ObservedJob observed;
  private ScenarioJob job;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void start(Kind kind, boolean recurring) {
    observed = new ObservedJob(simulation, kind, recurring);
    job = observed.job;
    assertTrue(job.dueIn(2).put());
    observed.start(3);
  }

  private void holdInBackoff(Kind kind, boolean recurring) {
    start(kind, recurring);
    observed.fail();
    job.pauseHoldingRetries();
  }

  private void assertStartsOnlyAfterTheResume() {
    int before = observed.starts.size();
    observed.idle(7_200);
    int now = (int) Duration.between(Simulation.START, simulation.now()).toSeconds();
    observed.workUntil(now + 2);
    assertEquals(before, observed.starts.size());
    assertNull(job.perform(Operation.RESUME));
    observed.workUntil(now + 4);
    assertEquals(before + 1, observed.starts.size());
    assertEquals(List.of(Outcome.COMPLETED), observed.outcomes());
  }

  @ParameterizedTest
  @EnumSource
  void aRetryInBackoffIsHeldThroughARestart(Kind kind) {
    holdInBackoff(kind, false);
    simulation.crash();
    assertStartsOnlyAfterTheResume();
  }

  @ParameterizedTest
  @EnumSource
  void aQueuedRetryIsHeld(Kind kind) {
    start(kind, false);
    observed.fail();
    job.perform(Operation.PAUSE_QUEUE);
    observed.idle(40);
    job.pauseHoldingRetries();
    job.perform(Operation.RESUME_QUEUE);
    assertStartsOnlyAfterTheResume();
  }

  @ParameterizedTest
  @EnumSource
  void theRetryOfARunningAttemptIsHeld(Kind kind) {
    start(kind, false);
    job.pauseHoldingRetries();
    observed.fail();
    assertStartsOnlyAfterTheResume();
  }

  @Test
  void theRetryOfAnExpiredLeaseIsHeld() {
    LeaseFixture workers = new LeaseFixture(simulation);
    start(Kind.WORKER, false);
    job.pauseHoldingRetries();
    observed.idle(7_200);
    LeaseRequest poll = new LeaseRequest("job", List.of("run"), "w2", 1, null);
    assertEquals(List.of(), workers.poll(poll));
    job.perform(Operation.RESUME);
    observed.idle(1);
    assertEquals(2, workers.poll(poll).getFirst().attempt());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRetryWhoseCallAFailoverHasLostIsHeld(boolean pausesFirst) {
    start(Kind.WEBHOOK, false);
    observed.start(32);
    assertEquals(2, observed.starts.size());
    if (pausesFirst) {
      job.pauseHoldingRetries();
      simulation.crash();
    } else {
      simulation.crash();
      job.pauseHoldingRetries();
    }
    assertStartsOnlyAfterTheResume();
  }

  @ParameterizedTest
  @EnumSource
  void retryNowStartsOneAttempt(Kind kind) {
    holdInBackoff(kind, false);
    assertNull(job.perform(Operation.RETRY_NOW));
    observed.start(1);
    assertEquals(2, observed.starts.size());
    observed.fail();
    assertStartsOnlyAfterTheResume();
  }

  @Test
  void aResumeKeepsTheBackoffAndEndsTheHoldForLaterPauses() {
    holdInBackoff(Kind.WEBHOOK, false);
    job.perform(Operation.RESUME);
    job.pauseLettingRetriesContinue();
    observed.workUntil(40);
    assertEquals(34, observed.starts.getLast().second());
  }

  @ParameterizedTest
  @EnumSource
  void aResumedRetryWaitsForAnExecutionThatWasTriggeredMeanwhile(Kind kind) {
    holdInBackoff(kind, true);
    observed.idle(40);
    job.perform(Operation.TRIGGER);
    observed.start(1);
    job.perform(Operation.RESUME);
    observed.start(1);
    assertEquals(2, observed.starts.size());
    observed.workUntil(51);
    assertEquals(Simulation.in(2), observed.starts.get(2).due());
  }

  @Test
  void aHeldRetryIsNotOvertakenWithinItsKey() {
    LeaseFixture workers = new LeaseFixture(simulation);
    for (String id : List.of("first", "second")) {
      workers.request(id, new JobValues().set(JobSchema.CONCURRENCY_KEY, "account"));
      workers.advance(1);
    }
    workers.report(workers.take(), LeaseFixture.FAIL);

    simulation.askServices(
        it -> it.pauses().pause(new JobId("first"), null, null, true, null, Precondition.none()));
    workers.advance(30);
    assertEquals(List.of(), workers.polledIds());
    simulation.resume("first");
    workers.advance(1);
    assertEquals(List.of("first"), workers.polledIds());
  }
}
