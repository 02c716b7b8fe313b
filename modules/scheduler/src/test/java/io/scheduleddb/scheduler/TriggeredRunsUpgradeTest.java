package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `triggered_runs: skip` during a rolling upgrade from release 1.1, which can't store it.
class TriggeredRunsUpgradeTest {
  enum Request {
    CREATE,
    BATCH,
    REPLACE
  }

  @ParameterizedTest
  @EnumSource
  void isRefusedIfExplicitAndOmittedIfImplied(Request request, @TempDir Path directory) {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_1;
      new ScenarioJob(simulation, "root", ScenarioJob.Kind.WEBHOOK, true).put();
      JobValues implied = dependent("implied");
      JobValues explicit =
          dependent("explicit").set(JobSchema.TRIGGERED_RUNS, Policies.TriggeredRuns.SKIP);

      assertEquals(Policies.TriggeredRuns.WAIT, store(simulation, request, implied));
      var refusal =
          assertThrows(ProblemException.class, () -> store(simulation, request, explicit));
      assertEquals(Problem.Kind.NOT_UPGRADED, refusal.problem().kind());

      simulation.format = LogFormat.NEWEST;
      assertEquals(Policies.TriggeredRuns.SKIP, store(simulation, request, explicit));
    }
  }

  private static JobValues dependent(String id) {
    return new JobValues()
        .set(JobSchema.ID, id)
        .set(JobSchema.AFTER, List.of("root"))
        .set(JobSchema.OVERLAP_POLICY, Policies.Overlap.SKIP);
  }

  private static Policies.TriggeredRuns store(
      Simulation simulation, Request request, JobValues values) {
    JobDraft draft = new JobDraft(values.copy(), null, null, NamespaceName.DEFAULT);
    var stored =
        simulation.askServices(it ->
            switch (request) {
              case CREATE -> it.jobs().create(draft);
              case BATCH -> it.jobs().createAll(List.of(draft), null).getFirst();
              case REPLACE -> it.jobs().replace(draft, Precondition.none());
            });
    return stored.job().spec().policies().triggeredRuns();
  }
}
