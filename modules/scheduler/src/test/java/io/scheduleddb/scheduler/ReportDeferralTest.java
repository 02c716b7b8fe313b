package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.StandbyPoll;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.scheduler.coordination.StandbyPolls;
import io.scheduleddb.scheduler.service.ReportDeferral;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportDeferralTest {
  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private StandbyPolls polls;
  private ReportDeferral deferral;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
    polls = new StandbyPolls("n1", simulation::now);
    deferral = new ReportDeferral(simulation.store().reader(), polls, simulation::now);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void onlyACompletionWaitsAndOnlyWhileItsWorkerPolls() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    poll("other");
    assertFalse(allows(lease, LeaseFixture.COMPLETE));
    try (StandbyPoll poll = poll("w1")) {
      assertTrue(allows(lease, LeaseFixture.COMPLETE));
      assertFalse(allows(lease, LeaseFixture.FAIL));
      assertFalse(allows(lease, LeaseFixture.HEARTBEAT));
      assertTrue(poll.withdraw());
      assertTrue(allows(lease, LeaseFixture.COMPLETE), "the poll is taking leases");
    }
    assertFalse(allows(lease, LeaseFixture.COMPLETE));
  }

  @Test
  void aWorkerCanSayThatItDoesNotWait() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    assertTrue(allows(lease, LeaseFixture.COMPLETE, true));
    assertFalse(allows(lease, LeaseFixture.FAIL, true));
  }

  @Test
  void aCompletionThatFreesAKeyGoesAtOnceAndSoDoTheNextOnes() {
    workers.enqueue("plain");
    GrantedLease plain = workers.take();
    workers.create(
        new QueuePlacement("work", 5, "key"), JobSamples.once("keyed", simulation.now()));
    workers.advance(1);
    poll("w1");
    assertFalse(allows(workers.take(), LeaseFixture.COMPLETE));
    assertFalse(allows(plain, LeaseFixture.COMPLETE));
    workers.advance(2);
    assertTrue(allows(plain, LeaseFixture.COMPLETE));
  }

  @Test
  void aCompletionThatFreesALimitGoesAtOnce() {
    simulation.apply(new QueueCommand.PutQueue(new Queue("work", null, 1, 1, false, null), true));
    workers.enqueue("a");
    poll("w1");
    assertFalse(allows(workers.take(), LeaseFixture.COMPLETE));
  }

  @Test
  void theCompletionOfARecurringJobGoesAtOnce() {
    workers.create(JobSamples.every("a", Duration.ofSeconds(5), simulation.now()));
    workers.advance(6);
    poll("w1");
    assertFalse(allows(workers.take(), LeaseFixture.COMPLETE));
  }

  private StandbyPoll poll(String worker) {
    return polls.add(
        new LeaseRequest("work", List.of("run"), worker, 1, null), () -> true, _ -> List.of());
  }

  private boolean allows(GrantedLease lease, LeaseReport.Action action) {
    return allows(lease, action, false);
  }

  private boolean allows(GrantedLease lease, LeaseReport.Action action, boolean isDeferrable) {
    long job = simulation.job(lease.job().value()).number();
    LeaseId id = new LeaseId(job, lease.due(), lease.attempt(), lease.fence());
    return deferral.allows(List.of(new LeaseCommand.Report(id, action, null)), isDeferrable);
  }
}
