package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// At-most-once dependent jobs in a backup that is restored after 30 seconds.
@Tag("extended")
class RestoredDependentsTest {
  private static final Instant NOW = Simulation.in(30);

  @TempDir Path directory;

  private static void follow(
      Simulation simulation, String id, AfterOutcome outcome, int delaySeconds, String... after) {
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, id)
            .set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
            .set(JobSchema.AFTER, List.of(after))
            .set(JobSchema.AFTER_OUTCOME, outcome)
            .set(JobSchema.DELAY, Duration.ofSeconds(delaySeconds))
            .set(JobSchema.OVERLAP_POLICY, Policies.Overlap.ALLOW)
            .set(JobSchema.DELIVERY, Policies.Guarantee.AT_MOST_ONCE);
    simulation.ask(jobs -> jobs.create(new JobDraft(job, null, null, NamespaceName.DEFAULT)));
  }

  private Simulation restore(Consumer<Simulation> content) {
    LogPosition held;
    try (Simulation old = new Simulation(directory, 1)) {
      content.accept(old);
      var options =
          Simulation.options("node-1", new Simulation.Limits(Duration.ofSeconds(10), 8, 8));
      new BackupRestorer(options, old.store(), new LogPosition(9, 1_000), NOW).run(null);
      held = old.store().applied();
    }
    Simulation restored = Simulation.resumed(directory, held, NOW);
    restored.advance(Duration.ofMinutes(3));
    return restored;
  }

  private static void createOneTimeGraph(Simulation old) {
    old.apply(JobSamples.once("past", Simulation.in(10)));
    old.apply(JobSamples.once("future", Simulation.in(60)));
    follow(old, "direct", AfterOutcome.COMPLETED, 20, "past");
    follow(old, "delayed", AfterOutcome.COMPLETED, 21, "past");
    follow(old, "chained", AfterOutcome.COMPLETED, 0, "delayed");
    follow(old, "joined", AfterOutcome.COMPLETED, 0, "past", "future");
    follow(old, "cleanup", AfterOutcome.ANY, 0, "delayed");
    follow(old, "alert", AfterOutcome.FAILED, 0, "past", "future");
  }

  @Test
  void onlyTheJobsThatMayHaveRunAreUnknown() {
    try (Simulation restored = restore(RestoredDependentsTest::createOneTimeGraph)) {
      for (String id : List.of("delayed", "chained", "joined")) {
        assertEquals(List.of(Outcome.COMPLETED), restored.outcomes(id), id);
      }
      for (String id : List.of("direct", "cleanup")) {
        assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes(id), id);
      }
    }
  }

  @Test
  void theForecastListsTheJobsThatMayHaveRun() {
    try (Simulation old = new Simulation(directory, 1)) {
      createOneTimeGraph(old);
      var listed =
          RestoreForecast.of(old.store(), Duration.ofSeconds(10), NOW)
              .group(RestoreForecast.Kind.DEPENDENT);
      assertEquals(
          List.of("alert", "cleanup", "direct"),
          listed.examples().stream().map(JobId::value).sorted().toList());
    }
  }

  @Test
  void aRecurringJobRunsIfItsDelayEndsAfterTheRestore() {
    try (Simulation restored =
        restore(old -> {
          old.apply(
              JobSamples.every(
                  "root",
                  Duration.ofSeconds(10),
                  Simulation.START,
                  JobSamples.ONCE,
                  new Bounds(null, null, 2)));
          follow(old, "delayed", AfterOutcome.COMPLETED, 15, "root");
        })) {
      assertEquals(List.of(Outcome.UNKNOWN, Outcome.COMPLETED), restored.outcomes("delayed"));
    }
  }

  @Test
  void everyOutcomeThatWasNotPassedOnYetCounts() {
    List<String> roots = List.of("a", "b", "c");
    try (Simulation restored =
        restore(old -> {
          for (String root : roots) {
            old.apply(JobSamples.once(root, Simulation.in(10)));
            follow(old, "after-" + root, AfterOutcome.COMPLETED, 0, root);
          }
          old.store()
              .write(writer -> {
                for (String root : roots) {
                  Job job = writer.job(new JobId(root));
                  writer.entries(job.number()).forEach(writer::remove);
                  var ending =
                      new OutcomeSignal.Ending(
                          Outcome.COMPLETED, null, SlotEntry.Origin.SCHEDULED, false);
                  writer
                      .dependencies()
                      .put(
                          new OutcomeSignal(
                              writer.dependencies().node(job.number()).root(),
                              DependentRun.ONCE,
                              job.number(),
                              1,
                              0,
                              ending));
                }
                return roots;
              });
        })) {
      roots.forEach(
          root -> assertEquals(List.of(Outcome.UNKNOWN), restored.outcomes("after-" + root), root));
    }
  }
}
