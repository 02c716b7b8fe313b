package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Input for `scripts/record-logs`: the order and rates of queues, unique keys and audit modes.
class QueueScenarios {
  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @ParameterizedTest(name = "fair {0}, strict {1}, key rate {2}")
  @CsvSource({"true, false, false", "false, true, false", "false, false, true", "true, true, true"})
  void backlogIsReorderedAndDrained(boolean fair, boolean strict, boolean hasKeyRate) {
    for (int i = 0; i < 8; i++) {
      workers.create(
          new QueuePlacement("work", i % 4 == 3 ? 9 : 5, i < 5 ? "a" : "b"),
          JobSamples.once("job-" + i, simulation.now()));
    }
    Queue queue =
        new Queue(
            "work",
            new Queue.Rate(2, Duration.ofSeconds(1), 3),
            0,
            2,
            false,
            null,
            null,
            JobNotifications.NONE,
            null,
            new Queue.Order(fair, strict),
            hasKeyRate ? new Queue.Rate(1, Duration.ofSeconds(3), 2) : null,
            Duration.ofMinutes(1),
            Queue.KeyBackoff.BY_LIMIT,
            KeyOverrides.NONE);
    simulation.apply(new QueueCommand.PutQueue(queue, false));
    workers.advance(1);
    workers.report(
        workers.take(),
        new LeaseReport.Fail("429", false, Duration.ofSeconds(4), null, null, false, true, false));
    for (int round = 0; round < 10; round++) {
      workers.poll(4).forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
      workers.advance(2);
    }
    workers.advance(120);
  }

  @ParameterizedTest(name = "unique {0}")
  @EnumSource
  void operationOnTheHolderOfAUniqueKey(ScenarioJob.Operation operation) {
    ScenarioJob holder = new ScenarioJob(simulation, "holder", ScenarioJob.Kind.WORKER, false);
    holder.set(JobSchema.UNIQUE_KEY, "key").set(JobSchema.UNIQUE_FOR, Duration.ofSeconds(10)).put();
    requestUnique("while-unfinished");
    workers.advance(6);
    holder.lease();
    holder.report(LeaseFixture.COMPLETE);
    holder.perform(operation);
    requestUnique("within-window");
    workers.advance(6);
    requestUnique("after-window");
    holder.trigger(null);
  }

  @Test
  void auditModeChanges() {
    for (AuditMode mode : AuditMode.values()) {
      simulation.apply(new HistoryCommand.SetAuditMode(mode));
    }
  }

  private void requestUnique(String id) {
    JobValues values =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.DELAY, Duration.ofHours(1))
            .set(JobSchema.UNIQUE_KEY, "key");
    simulation.askServices(
        it -> it.jobs().create(new JobDraft(values, null, null, NamespaceName.DEFAULT)));
  }
}
