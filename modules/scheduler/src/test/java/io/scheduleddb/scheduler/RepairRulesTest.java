package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.StatisticsRange;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The checks that the state machine repeats, because a job can change after a bulk action read it.
final class RepairRulesTest {
  private final Simulation simulation;
  private final LeaseFixture workers;

  RepairRulesTest(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  /// Lets a job fail and then complete, and returns the reply to a bulk redelivery of the failure.
  private Reply redeliverRepaired(String id) {
    workers.enqueue(id);
    workers.report(workers.take(), new LeaseReport.Fail("broken", true, null, null, null));
    Execution failed = simulation.history(id).getFirst();
    workers.advance(1);
    Job job =
        simulation
            .askServices(services ->
                services.jobs().trigger(new JobId(id), null, null, null, Precondition.none()))
            .job();
    workers.advance(1);
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    workers.advance(1);
    return simulation.apply(
        new ManualRunCommand.RedeliverExecutions(
            List.of(new HistoryCommand.Recorded(job.number(), failed.due(), failed.recordedAt())),
            null,
            false));
  }

  private long countedAttempts() {
    return simulation
        .askServices(services ->
            services
                .executions()
                .handlerStatistics(
                    new HandlerStatistics.Filter(null, Set.of(), "run"),
                    StatisticsRange.HOUR,
                    Consistency.LOCAL))
        .series()
        .total()
        .calls();
  }

  @Test
  void repairedJobsAreLeftOutAndHandlersAreCountedAfterARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_1;
    assertEquals(new Reply.ExecutionsAdded(1), redeliverRepaired("old"));
    workers.advance(1);
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    assertEquals(0, countedAttempts());
    simulation.format = LogFormat.NEWEST;
    assertEquals(new Reply.ExecutionsAdded(0), redeliverRepaired("new"));
    assertEquals(2, countedAttempts());
  }

  private Reply empty(GrantedLease lease, String queue) {
    return simulation.apply(
        new ManualRunCommand.CancelExecution(
            lease.job(), lease.due(), "emptied", List.of(), queue));
  }

  @Test
  void emptyingSparesAnExecutionThatNoLongerWaitsInTheQueue() {
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    assertInstanceOf(Reply.Refused.class, empty(lease, "work"), "running");
    workers.report(lease, LeaseFixture.FAIL);
    assertInstanceOf(Reply.Refused.class, empty(lease, "work"), "in backoff");
    workers.advance(11);
    assertInstanceOf(Reply.Refused.class, empty(lease, "other"), "moved");
    assertEquals(new Reply.Done(), empty(lease, "work"));
    assertEquals(List.of(), workers.polledIds());
  }
}
