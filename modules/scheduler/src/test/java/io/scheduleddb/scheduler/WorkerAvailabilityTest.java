package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.ScenarioJob.Kind;
import io.scheduleddb.scheduler.ScenarioJob.Operation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Workers that shut down, are absent or are busy.
@Tag("extended")
class WorkerAvailabilityTest {
  private static final LeaseReport.Fail SHUTDOWN =
      new LeaseReport.Fail("stopped", false, null, null, "7", true);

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

  private ScenarioJob define(Kind kind, boolean recurring) {
    observed = new ObservedJob(simulation, kind, recurring);
    job = observed.job;
    return job;
  }

  @ParameterizedTest
  @CsvSource({"2,,,25", "1,true,,25", "1,,,0", "2,,AT_MOST_ONCE,0"})
  void shutdownsUseNoAttemptsUpToALimit(
      long attempts, Boolean optIn, Guarantee delivery, int returns) {
    define(Kind.WORKER, false)
        .dueIn(0)
        .set(JobSchema.MAX_ATTEMPTS, attempts)
        .set(JobSchema.AFTER_SHUTDOWN, optIn)
        .set(JobSchema.DELIVERY, delivery)
        .put();
    for (int i = 0; i < 28; i++) {
      observed.start(1);
      observed.report(SHUTDOWN);
    }
    assertEquals(returns + 1, observed.starts.size());
    observed.starts.stream().skip(1).forEach(start -> assertEquals("7", start.checkpoint()));
    observed.workUntil(70);
    assertEquals(
        List.of(attempts == 2 && delivery == null ? Outcome.COMPLETED : Outcome.FAILED),
        observed.outcomes());
  }

  private void minutely(Misfire misfire, Overlap overlap) {
    define(Kind.WORKER, true)
        .set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofMinutes(1)))
        .set(JobSchema.MISFIRE_POLICY, misfire)
        .set(JobSchema.OVERLAP_POLICY, overlap)
        .set(JobSchema.HEARTBEAT_TIMEOUT, Duration.ofHours(1))
        .set(JobSchema.WORKER_ABSENCE, Policies.WorkerAbsence.MISFIRE)
        .put();
  }

  @ParameterizedTest
  @CsvSource({
    "SKIP,ALLOW,4",
    "FIRE_LAST,ALLOW,3",
    "FIRE_LAST,SKIP,3",
    "FIRE_ALL,ALLOW,0",
    "FIRE_ALL,SKIP,0"
  })
  void anAbsentWorkerIsAnOutage(Misfire misfire, Overlap overlap, int missed) {
    minutely(misfire, overlap);
    observed.idle(220);
    observed.workUntil(230);
    assertEquals(
        IntStream.range(0, 4)
            .mapToObj(i -> i < missed ? Outcome.MISSED : Outcome.COMPLETED)
            .toList(),
        observed.outcomes());
  }

  @Test
  void aBusyWorkerIsNoOutage() {
    minutely(Misfire.SKIP, Overlap.ALLOW);
    observed.start(6);
    observed.idle(210);
    observed.report(LeaseFixture.COMPLETE);
    observed.idle(8);
    observed.workUntil(230);
    assertEquals(Collections.nCopies(4, Outcome.COMPLETED), observed.outcomes());
  }

  @Test
  void aPausedQueueDoesNotMakeItsWorkersAbsent() {
    minutely(Misfire.FIRE_LAST, Overlap.ALLOW);
    job.perform(Operation.PAUSE_QUEUE);
    observed.workUntil(220);
    job.perform(Operation.RESUME_QUEUE);
    observed.workUntil(230);
    assertEquals(Collections.nCopies(4, Outcome.COMPLETED), observed.outcomes());
  }

  @Test
  void theManyWorkersOfAnotherNamespaceHideNoOutage() {
    minutely(Misfire.SKIP, Overlap.ALLOW);
    for (int round = 0; round < 8; round++) {
      for (int i = 0; i < 600; i++) {
        simulation.apply(
            new LeaseCommand.TakeLeases(
                new LeaseRequest("other/q", List.of("h"), round + "-" + i, 1, null), "node-1"));
      }
      simulation.advance(Duration.ofSeconds(4));
    }
    assertEquals(List.of(Outcome.MISSED), observed.outcomes());
  }

  @Test
  void aWorkerThatIsBusyInAnotherQueueIsNoOutage() {
    minutely(Misfire.SKIP, Overlap.ALLOW);
    observed.workUntil(20);
    LeaseFixture other = new LeaseFixture(simulation);
    other.enqueue("long");
    GrantedLease lease = other.take();
    for (int i = 0; i < 7; i++) {
      observed.idle(10);
      other.report(lease, new LeaseReport.Heartbeat(null, null, null));
    }
    observed.workUntil(100);
    assertEquals(Collections.nCopies(2, Outcome.COMPLETED), observed.outcomes());
  }
}
