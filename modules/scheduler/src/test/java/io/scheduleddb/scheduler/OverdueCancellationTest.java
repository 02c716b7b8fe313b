package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cancels the overdue executions of a cluster that was restored with its deliveries paused.
@Tag("extended")
class OverdueCancellationTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private Simulation cluster;

  @BeforeEach
  void restore(@TempDir Path directory) {
    LogPosition held;
    try (Simulation old = new Simulation(directory, 1)) {
      old.apply(JobSamples.every("r", MINUTE, in(0)));
      old.apply(
          JobSamples.every("last", MINUTE, in(0), JobSamples.RECURRING, new Bounds(null, null, 1)));
      old.apply(
          JobSamples.create(
              "delay", new Schedule.FixedDelay(MINUTE), in(60), JobSamples.RECURRING, Bounds.NONE));
      old.apply(JobSamples.once("once", in(60)));
      var options =
          Simulation.options("node-1", new Simulation.Limits(Duration.ofSeconds(10), 8, 8));
      var restorer = new BackupRestorer(options, old.store(), new LogPosition(9, 1_000), in(150));
      restorer.run(null);
      restorer.pauseDeliveries();
      held = old.store().applied();
    }
    cluster = Simulation.resumed(directory, held, in(151));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private void cancel(String id, int second) {
    cluster.askServices(
        it -> it.executions().cancel(new JobId(id), in(second), null, Precondition.none()));
  }

  private Problem.Kind refusal(String id, int second) {
    return assertThrows(ProblemException.class, () -> cancel(id, second)).problem().kind();
  }

  @Test
  void cancelledExecutionsDoNotRunAndTheirSchedulesContinue() {
    List.of("r", "last", "delay", "once").forEach(id -> cancel(id, 60));
    cancel("r", 120);
    assertEquals(Problem.Kind.CONFLICT, refusal("r", 180));

    cluster.apply(new PauseCommand.ResumeDeliveries());
    cluster.advance(Duration.ofSeconds(70));
    assertEquals(
        List.of(Outcome.CANCELLED, Outcome.CANCELLED, Outcome.COMPLETED), cluster.outcomes("r"));
    assertEquals(List.of(Outcome.CANCELLED, Outcome.COMPLETED), cluster.outcomes("delay"));
    assertEquals(JobStatus.COMPLETED, cluster.job("last").status());
    assertEquals(2, cluster.deliveries().size());
  }

  @Test
  void aPauseAndAResumeDoNotSkipThem() {
    cluster.apply(new PauseCommand.PauseJob(new JobId("r"), null, List.of()));
    cluster.advance(Duration.ofSeconds(5));
    cluster.resume("r");

    cluster.apply(new PauseCommand.ResumeDeliveries());
    cluster.advance(Duration.ofSeconds(10));
    assertEquals(List.of(Outcome.MISSED, Outcome.COMPLETED), cluster.outcomes("r"));
  }

  @Test
  void aNextTimeFromAnotherRevisionIsRefused() {
    Job job = cluster.job("r");
    var stale =
        new ManualRunCommand.CancelExecution.Advance(job.number(), job.revision() - 1, in(90));
    Reply reply =
        cluster.apply(
            new ManualRunCommand.CancelExecution(job.id(), in(60), "", List.of()).with(stale));
    assertEquals(Problem.Kind.UNAVAILABLE, ((Reply.Refused) reply).problem().kind());
    assertEquals(job, cluster.job("r"));
  }

  @Test
  void nothingChangesDuringARollingUpgrade() {
    cluster.format = LogFormat.VERSION_1_3;
    assertEquals(Problem.Kind.UNAVAILABLE, refusal("once", 60));
  }
}
