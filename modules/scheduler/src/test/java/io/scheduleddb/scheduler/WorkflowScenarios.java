package io.scheduleddb.scheduler;

import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Input for `scripts/record-logs`: operations on one branch of a graph, and a race of a lease.
class WorkflowScenarios {
  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource
  void operationOnABranchOfADiamond(ScenarioJob.Operation operation) {
    new ScenarioJob(simulation, "root", ScenarioJob.Kind.WEBHOOK, true).put();
    ScenarioJob left = dependent("left", ScenarioJob.Kind.WORKER, "root");
    dependent("right", ScenarioJob.Kind.WEBHOOK, "root");
    dependent("join", ScenarioJob.Kind.WEBHOOK, "left", "right");
    simulation.advance(Duration.ofSeconds(6));
    left.perform(operation);
    for (int run = 0; run < 3; run++) {
      simulation.advance(Duration.ofSeconds(5));
      left.lease();
      left.report(LeaseFixture.COMPLETE);
    }
  }

  @Test
  void heartbeatOvertakesAnExpiry() {
    LeaseFixture workers = new LeaseFixture(simulation);
    workers.enqueue("a");
    GrantedLease lease = workers.take();
    simulation.sleep(Duration.ofSeconds(59));
    workers.report(lease, LeaseFixture.HEARTBEAT);
    simulation.sleep(Duration.ofSeconds(2));
    LeaseId id = new LeaseId(1, lease.due(), lease.attempt(), lease.fence());
    var retry = new ExecutionCommand.Verdict.Retry(simulation.now().plusSeconds(1));
    simulation.apply(
        new LeaseCommand.ExpireLease(id, lease.expiresAt(), 1, simulation.now(), retry));
  }

  private ScenarioJob dependent(String name, ScenarioJob.Kind kind, String... predecessors) {
    ScenarioJob job = new ScenarioJob(simulation, name, kind, true);
    job.withoutSchedule().set(JobSchema.AFTER, List.of(predecessors)).put();
    return job;
  }
}
