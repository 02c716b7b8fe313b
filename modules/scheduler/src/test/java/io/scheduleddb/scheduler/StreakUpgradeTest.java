package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Release 1.0 forgets that a notification was sent if the job's failure streak has no outcome.
/// During a rolling upgrade, upgraded replicas must ignore it too, or they would store a recovery
/// notification that the others don't have.
class StreakUpgradeTest {
  private static final NotificationRule ALARMS = new NotificationRule("http://alarms.test/");

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"17, 0", "18, 1"})
  void aRecoveryAfterAStreakWithoutAnOutcomeIsReportedSinceFormat18(int format, int recoveries) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = format;
      simulation.receiver =
          call -> new Response(call.due().equals(in(1)) ? 410 : 200, Duration.ofSeconds(5));

      // One-time jobs record no outcomes in their streak, but a 410 response pauses them.
      replace(simulation, JobSamples.draft("job", in(1)));
      simulation.advance(Duration.ofSeconds(2));
      replace(simulation, JobSamples.draft("job", in(3_600)));
      simulation.advance(Duration.ofSeconds(20));
      replace(simulation, JobSamples.draft("job", Duration.ofMinutes(1), in(0), Bounds.NONE));
      assertEquals(new Streak(null, 0, true), simulation.job("job").streak());

      simulation.resume("job");
      simulation.advance(Duration.ofMinutes(2));
      assertEquals(
          recoveries,
          simulation.deliveries().stream()
              .filter(call -> String.valueOf(call.target().payload()).contains("\"recovered\""))
              .count());
    }
  }

  private static void replace(Simulation simulation, JobDraft draft) {
    JobDraft notifying = draft.with(JobSchema.ON_FAILURE, ALARMS);
    simulation.ask(jobs -> jobs.replace(notifying, Precondition.none()));
  }
}
