package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.ExecutionService.RetryEffect;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests what a repeated "retry now" reports.
class RepeatedRetryTest {

  @TempDir Path directory;

  @Test
  void anEndedSleepIsRecordedOnlyAfterARollingUpgrade() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_3;
      ObservedJob observed = new ObservedJob(simulation, ScenarioJob.Kind.WORKER, false);
      assertTrue(observed.job.dueIn(1).put());
      assertEquals(RetryEffect.STARTS_RETRY, repeatWake(simulation, observed, "before"));
      simulation.format = LogFormat.NEWEST;
      assertEquals(RetryEffect.ENDS_SLEEP, repeatWake(simulation, observed, "after"));
    }
  }

  private static RetryEffect repeatWake(Simulation simulation, ObservedJob observed, String name) {
    observed.start(2);
    observed.report(new LeaseReport.Snooze(Duration.ofDays(1), null));
    IdempotencyKey key = new IdempotencyKey(name, "retry");
    return simulation.askServices(services -> {
      Job job = services.deliveries().retryNow(ObservedJob.ID, key, Precondition.none());
      return services.executions().previewRetry(job.id(), false, key);
    });
  }
}
