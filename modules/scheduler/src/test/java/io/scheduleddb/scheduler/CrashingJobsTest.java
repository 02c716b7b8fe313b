package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job that kills its worker fails alone.
class CrashingJobsTest {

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

  private void create(int count, JobValues job) {
    IntStream.range(0, count).forEach(i -> workers.request("job-" + i, job));
    workers.advance(1);
  }

  /// Leases all that one worker can get, and lets those leases expire.
  private int crash() {
    int leased = workers.poll(100).size();
    workers.advance(75);
    return leased;
  }

  private List<GrantedLease> poll(String queue, String worker) {
    workers.advance(10);
    return workers.poll(new LeaseRequest(queue, List.of("run"), worker, 100, null));
  }

  @Test
  void aHundredJobsAreRedoneTogetherAfterOneCrash() {
    create(100, new JobValues());
    assertEquals(List.of(100, 100), List.of(crash(), crash()));
  }

  @ParameterizedTest
  @ValueSource(longs = {2, 3, 5})
  void onlyTheCauseRunsOutOfAttempts(long attempts) {
    create(10, new JobValues().set(JobSchema.MAX_ATTEMPTS, attempts));
    for (int i = 0; i < 90; i++) {
      List<GrantedLease> leases = poll("work", "w1");
      if (leases.stream().noneMatch(lease -> lease.job().value().equals("job-0"))) {
        leases.forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
      }
    }
    IntStream.range(1, 10)
        .forEach(i -> assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("job-" + i)));
    assertEquals(attempts, workers.attempts("job-0").size());
    assertTrue(
        String.valueOf(simulation.history("job-0").getFirst().reason())
            .contains("crashes or blocks"));
  }

  @Test
  void anIsolatedRetryHoldsBackNeitherNewJobsNorOtherWorkers() {
    create(5, new JobValues());
    assertEquals(10, crash() + crash());
    simulation.crash();
    assertEquals(1, poll("work", "w1").size());
    workers.enqueue("new");
    assertEquals(List.of("new"), workers.polledIds());
    assertEquals(1, poll("work", "w2").size());
  }

  @Test
  void aWorkerOfTwoQueuesGetsOneIsolatedRetry() {
    JobValues job = new JobValues().set(JobSchema.MAX_ATTEMPTS, 2L);
    create(1, job);
    workers.request("other", job.set(JobSchema.QUEUE, "other"));
    assertEquals(2, poll("other", "w1").size() + crash());
    assertEquals(1, poll("other", "w1").size() + poll("work", "w1").size());
  }

  @Test
  void slowHandlersOfALiveWorkerAreNotIsolated() {
    create(3, new JobValues().set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(70)));
    for (int attempt = 1; attempt <= 3; attempt++) {
      List<GrantedLease> leases = workers.poll(100);
      assertEquals(3, leases.size());
      workers.advance(40);
      leases.forEach(lease -> workers.report(lease, LeaseFixture.HEARTBEAT));
      workers.advance(40);
    }
  }

  private void reportCrash(GrantedLease lease) {
    AttemptOutput output = new AttemptOutput(null, "Error: refused\n  at notify", null);
    LeaseReport report = new LeaseReport(lease.token(), LeaseFixture.HEARTBEAT, output);
    var _ = simulation.askServices(services -> services.leases().report(List.of(report)));
  }

  private List<String> errors(String id) {
    return workers.attempts(id).stream().map(each -> each.result().errorMessage()).toList();
  }

  @Test
  void anExpiredLeaseShowsTheReportedCrashOrElseSuggestsOne() {
    create(1, new JobValues());
    GrantedLease lease = workers.take();
    workers.advance(50);
    reportCrash(lease);
    workers.advance(25);
    assertEquals(1, crash());
    assertEquals(
        List.of(
            "the process crashed: Error: refused",
            "no heartbeat within heartbeat_timeout PT1M; the worker probably crashed, so check its log"),
        errors("job-0"));
  }

  @Test
  void reportedCrashesAreIsolatedAlsoWithAShortWorkTimeout() {
    create(3, new JobValues().set(JobSchema.WORK_TIMEOUT, Duration.ofSeconds(30)));
    for (int expected : List.of(3, 3, 1)) {
      List<GrantedLease> leases = workers.poll(100);
      assertEquals(expected, leases.size());
      leases.forEach(this::reportCrash);
      workers.advance(75);
    }
  }

  @Test
  void aCrashReportCostsAHeldLeaseNoAttempt() {
    create(2, new JobValues());
    workers
        .poll(new LeaseRequest("work", List.of("run"), "w1", 1, null, 3))
        .forEach(this::reportCrash);
    workers.advance(75);
    assertEquals(2, crash());
    assertEquals(2, errors("job-0").size());
    assertEquals(1, errors("job-1").size());
    assertTrue(errors("job-1").getFirst().startsWith("no heartbeat"));
  }

  @Test
  void aCrashReportIsAnOrdinaryHeartbeatDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    create(1, new JobValues());
    GrantedLease lease = workers.take();
    workers.advance(50);
    AttemptOutput output = new AttemptOutput("started", "Error: refused", null);
    LeaseReport report = new LeaseReport(lease.token(), LeaseFixture.HEARTBEAT, output);
    var _ = simulation.askServices(services -> services.leases().report(List.of(report)));
    workers.advance(25);
    assertEquals(List.of(), workers.polledIds());
    workers.advance(75);
    assertEquals(List.of("no heartbeat within heartbeat_timeout PT1M"), errors("job-0"));
  }

  @Test
  void retriesShareAWorkerDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_3;
    create(3, new JobValues());
    assertEquals(List.of(3, 3, 3), List.of(crash(), crash(), crash()));
  }
}
