package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.scheduler.restore.RestoreForecast.Group;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The forecast of a restore agrees with what the restored cluster delivers.
class RestoreForecastTest {
  private static final Duration GAP = Duration.ofSeconds(10);
  private static final Instant NOW = in(330);

  @TempDir Path directory;

  private static Command everyMinute(String id, Policies.Misfire misfire) {
    Policies policies =
        new Policies(misfire, Policies.Overlap.SKIP, Policies.Guarantee.AT_LEAST_ONCE);
    return JobSamples.every(id, Duration.ofMinutes(1), in(0), policies, Bounds.NONE);
  }

  private static Group group(long count, String job) {
    return new Group(count, false, List.of(new JobId(job)));
  }

  @Test
  void theDependentsOfRepeatedWorkAreNamed() {
    try (Simulation old = new Simulation(directory, 1)) {
      old.apply(JobSamples.once("dump", in(30)));
      JobValues load =
          new JobValues()
              .set(JobSchema.ID, "load")
              .set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
              .set(JobSchema.AFTER, List.of("dump"));
      old.ask(jobs -> jobs.create(new JobDraft(load, null, null, NamespaceName.DEFAULT)));

      assertEquals(
          group(1, "load"), RestoreForecast.of(old.store(), GAP, NOW).group(Kind.DOWNSTREAM));
    }
  }

  @Test
  void aPausedRestoreDeliversNothingUntilResumedAndThenWhatWasForecast() {
    LogPosition restored;
    try (Simulation old = new Simulation(directory, 1)) {
      old.receiver = _ -> new Response(503, Duration.ofMillis(3), Duration.ofMinutes(1));
      old.apply(JobSamples.once("retrying", in(1)));
      old.apply(JobSamples.once("overdue", in(30)));
      old.apply(JobSamples.once("future", in(900)));
      old.apply(JobSamples.atMostOnce("at-most-once", in(30)));
      old.apply(everyMinute("all", Policies.Misfire.FIRE_ALL));
      old.apply(everyMinute("last", Policies.Misfire.FIRE_LAST));
      old.apply(everyMinute("skip", Policies.Misfire.SKIP));
      old.advance(Duration.ofSeconds(5));

      RestoreForecast forecast = RestoreForecast.of(old.store(), GAP, NOW);
      assertEquals(group(1, "retrying"), forecast.group(Kind.OPEN));
      assertEquals(group(1, "overdue"), forecast.group(Kind.ONE_TIME));
      assertEquals(group(5, "all"), forecast.group(Kind.FIRE_ALL));
      assertEquals(group(1, "last"), forecast.group(Kind.FIRE_LAST));
      assertEquals(group(1, "skip"), forecast.group(Kind.MISSED));
      assertEquals(group(1, "at-most-once"), forecast.group(Kind.AT_MOST_ONCE));
      assertTrue(RestoreForecast.of(old.store(), GAP, in(100_000)).group(Kind.FIRE_ALL).capped());

      BackupRestorer restorer =
          new BackupRestorer(
              Simulation.options("node-1", new Simulation.Limits(GAP, 1024, 128)),
              old.store(),
              new LogPosition(9, 1_000_000),
              NOW);
      restorer.run(null);
      restorer.pauseDeliveries();
      restored = old.store().applied();
    }
    try (Simulation cluster = Simulation.resumed(directory, restored, NOW)) {
      cluster.advance(Duration.ofSeconds(15));
      assertEquals(List.of(), cluster.deliveries());
      cluster.apply(new PauseCommand.ResumeDeliveries());
      cluster.advance(Duration.ofSeconds(5));
      assertEquals(
          List.of("all", "all", "all", "all", "all", "last", "overdue", "retrying"),
          cluster.deliveries().stream().map(each -> each.job().value()).sorted().toList());
    }
  }
}
