package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.ScenarioJob.Operation;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The retention of a finished recurring job, whose failed run was redelivered into a paused queue.
class RetentionTest {
  private static final Duration TWO_MINUTES = Duration.ofMinutes(2);
  private static final String ID = "report";

  @TempDir private Path directory;
  private Simulation simulation;
  private ScenarioJob job;

  @BeforeEach
  void redeliverIntoAPausedQueue() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new Response(400, Duration.ofMillis(3));
    job = new ScenarioJob(simulation, ID, ScenarioJob.Kind.WEBHOOK, true);
    assertTrue(job.set(JobSchema.LAST_DATE, simulation.now().plusSeconds(6)).put());
    simulation.advance(TWO_MINUTES);
    assertEquals(JobStatus.COMPLETED, simulation.job(ID).status());
    assertNull(job.perform(Operation.PAUSE_QUEUE));
    assertNull(job.perform(Operation.REDELIVER));
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(3));
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  @Test
  void anOpenRedeliveryOutlastsTheRetention() {
    passDays(31);
    assertEquals(1, openExecutions());
  }

  @Test
  void aLateOutcomeIsKeptForAWholeRetention() {
    passDays(31);
    assertNull(job.perform(Operation.RESUME_QUEUE));
    passDays(29);
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes(ID));
    passDays(2);
    assertTrue(simulation.job(ID).isDeclarationMarker());
  }

  @Test
  void anOpenRedeliveryIsPurgedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_4;
    passDays(31);
    assertEquals(0, openExecutions());
  }

  private int openExecutions() {
    return simulation.store().reader().entries(simulation.job(ID).number()).size();
  }

  private void passDays(int days) {
    simulation.advance(TWO_MINUTES);
    simulation.sleep(Duration.ofDays(days));
    simulation.advance(TWO_MINUTES);
  }
}
