package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Unfinished jobs that got the short retry policy from an earlier release get the default one.
class JobUpgradeTest {
  @TempDir Path directory;
  private Simulation simulation;
  private ParentFixture jobs;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    simulation.format = LogFormat.VERSION_1_5;
    jobs = new ParentFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static JobValues formerShort(@Nullable String key) {
    return new JobValues()
        .set(JobSchema.CONCURRENCY_KEY, key)
        .set(JobSchema.MAX_ATTEMPTS, 5L)
        .set(JobSchema.INITIAL_BACKOFF, Duration.ofSeconds(1))
        .set(JobSchema.MULTIPLIER, 2.0)
        .set(JobSchema.MAX_BACKOFF, Duration.ofMinutes(5))
        .set(JobSchema.UNTIL_NEXT_EXECUTION, false);
  }

  /// Stores a job as release 1.5 did, without today's defaults.
  private void store(String id, String key, RetryPolicy policy, int dueInSeconds) {
    JobCommand.CreateJob create = JobSamples.once(id, Simulation.in(dueInSeconds));
    simulation.apply(
        create.with(
            create
                .spec()
                .copy(it -> {
                  it.retry = policy;
                  it.placement = new JobValues().set(JobSchema.CONCURRENCY_KEY, key).line();
                })));
  }

  private void upgrade() {
    simulation.format = LogFormat.NEWEST;
    simulation.depose();
    simulation.advance(Duration.ofSeconds(30));
  }

  private RetryPolicy policy(String id) {
    return simulation.job(id).spec().retry();
  }

  @Test
  void onlyUnfinishedJobsWithAKeyOrAFixedDelayAndTheShortPolicyChange() {
    RetryPolicy own =
        new RetryPolicy(4, Duration.ofSeconds(1), 2, Duration.ofMinutes(5), true, null);
    RetryOn causes = RetryOn.parse("default 409");
    store("finished", "a", RetryPolicy.FORMER_SHORT, 1);
    store("keyed", "b", RetryPolicy.FORMER_SHORT.with(causes), 9_000);
    store("own", "c", own, 9_000);
    jobs.workers().request("plain", formerShort(null));
    jobs.workers()
        .request("poll", formerShort(null).set(JobSchema.FIXED_DELAY, Duration.ofDays(1)));
    simulation.advance(Duration.ofMinutes(2));
    assertTrue(policy("keyed").isTimedAs(RetryPolicy.FORMER_SHORT));

    upgrade();

    jobs.create("new", ParentFixture.job("d"));
    assertEquals(policy("new").with(causes), policy("keyed"));
    assertEquals(RetryPolicy.DEFAULT, policy("poll"));
    assertEquals(own, policy("own"));
    assertEquals(RetryPolicy.FORMER_SHORT, policy("plain"));
    assertEquals(RetryPolicy.FORMER_SHORT, policy("finished"));
  }

  @Test
  void nothingIsSentDuringARollingUpgrade() {
    store("keyed", "a", RetryPolicy.FORMER_SHORT, 9_000);
    simulation.advance(Duration.ofSeconds(5));

    assertEquals(0, simulation.tooNewCommands);
  }

  @Test
  void allPagesAreUpgradedAndLaterJobsKeepTheirPolicy() {
    for (int i = 0; i < 300; i++) {
      store("job" + i, "key", RetryPolicy.FORMER_SHORT, 9_000);
    }

    upgrade();
    store("later", "key", RetryPolicy.FORMER_SHORT, 9_000);
    simulation.crash();
    simulation.advance(Duration.ofMinutes(2));

    for (int i = 0; i < 300; i++) {
      assertEquals(Duration.ofDays(1), policy("job" + i).giveUpAfter());
    }
    assertEquals(RetryPolicy.FORMER_SHORT, policy("later"));
  }

  @Test
  void anUpgradedJobSurvivesAnOutage() {
    simulation.receiver =
        _ ->
            new Response(
                simulation.now().isBefore(Simulation.in(1_900)) ? 503 : 200, Duration.ofMillis(3));
    store("deposit", "account", RetryPolicy.FORMER_SHORT, 100);

    upgrade();
    simulation.advance(Duration.ofHours(2));

    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("deposit"));
  }

  @Test
  void aChildThatWaitedBeforeTheUpgradeBorrowsTheKeyOfItsParent() {
    jobs.create("parent", ParentFixture.job("account"));
    GrantedLease parent = jobs.take();
    JobId child = jobs.createChild(parent, "parts", "a", ParentFixture.job("account"));
    jobs.workers().advance(1);

    simulation.format = LogFormat.NEWEST;
    jobs.workers().report(parent, new LeaseReport.AwaitChildren("parts", null));
    jobs.workers().advance(5);

    assertEquals(List.of(child), jobs.polledIds());
  }
}
