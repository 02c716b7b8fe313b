package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static io.scheduleddb.scheduler.policy.OverlapRules.MAX_OPEN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.config.Slots;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The limit on the open executions of one job.
@Tag("extended")
class OpenLimitTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);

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

  /// Stores queued executions from the past directly, because running the schedule takes longer.
  private void addOpen(int count, SlotEntry.Origin origin) {
    long job = simulation.job("a").number();
    Instant first = Simulation.START.minus(Duration.ofDays(1 + origin.ordinal()));
    SlotEntry.Cause cause = new SlotEntry.Cause(origin, null, 0, null);
    Slots slots = new Slots(INTERVAL.toMillis());
    simulation
        .store()
        .write(writer -> {
          for (int i = 0; i < count; i++) {
            writer.put(slots.entry(Untimed.QUEUED.encoded(), job, first.plusMillis(i), 1, cause));
          }
          return true;
        });
  }

  /// Creates a job without workers that has room for one more execution.
  private void createRecurring(Misfire misfire) {
    Policies policies = new Policies(misfire, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE);
    workers.create(JobSamples.every("a", INTERVAL, Simulation.START, policies, Bounds.NONE));
    addOpen(MAX_OPEN - 1, SlotEntry.Origin.SCHEDULED);
  }

  private Execution execution(Instant due) {
    return simulation.store().reader().execution(simulation.job("a").number(), due);
  }

  private Reply trigger() {
    return simulation.apply(
        new ManualRunCommand.TriggerJob(
            new JobId("a"), simulation.now(), null, null, null, List.of(), null));
  }

  private Reply replace(JobCommand.CreateJob job) {
    return simulation.apply(
        new JobCommand.ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of()));
  }

  @Test
  void aScheduledExecutionIsSkippedUntilThereIsRoom() {
    createRecurring(Misfire.FIRE_LAST);
    addOpen(5, SlotEntry.Origin.BACKFILLED);
    workers.advance(25);
    assertEquals(Outcome.SKIPPED, execution(in(20)).outcome());
    assertEquals("the job already had 10000 open executions", execution(in(20)).reason());
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    workers.advance(10);
    assertEquals(in(30), workers.take().due());
  }

  @Test
  void underFireAllTheScheduleWaitsAndLosesNothing() {
    createRecurring(Misfire.FIRE_ALL);
    workers.advance(45);
    assertEquals(MAX_OPEN + 1, simulation.store().reader().entries(1).size());
    for (int due = 10; due <= 40; due += 10) {
      var lease = workers.take();
      assertEquals(in(due), lease.due());
      workers.report(lease, LeaseFixture.COMPLETE);
      workers.advance(1);
    }
  }

  @Test
  void aTriggerIsRefusedOnceAllNodesAreUpgraded() {
    simulation.apply(JobSamples.every("a", INTERVAL, Simulation.START));
    addOpen(MAX_OPEN - 2, SlotEntry.Origin.TRIGGERED);
    assertInstanceOf(Reply.Placed.class, trigger());
    assertEquals(
        "job \"a\" has reached the limit of 10000 open executions; retry when some have ended",
        assertInstanceOf(Reply.Refused.class, trigger()).problem().detail());
    simulation.format = LogFormat.VERSION_1_0;
    assertInstanceOf(Reply.Placed.class, trigger());
  }

  @Test
  void aNewTimeIsRefusedOnlyIfItAddsAnExecution() {
    workers.create(JobSamples.once("a", in(5)));
    addOpen(MAX_OPEN - 1, SlotEntry.Origin.SCHEDULED);
    assertInstanceOf(Reply.Stored.class, replace(JobSamples.once("a", in(6))));
    simulation.sleep(Duration.ofSeconds(7));
    JobCommand.CreateJob again = JobSamples.once("a", in(7));
    Policies queue =
        new Policies(Misfire.FIRE_ALL, Overlap.QUEUE, Policies.Guarantee.AT_LEAST_ONCE);
    assertInstanceOf(
        Reply.Refused.class, replace(again.with(again.spec().copy(it -> it.policies = queue))));
    assertInstanceOf(Reply.Stored.class, replace(JobSamples.every("a", INTERVAL, in(7))));
    addOpen(MAX_OPEN, SlotEntry.Origin.TRIGGERED);
    simulation.sleep(INTERVAL);
    assertInstanceOf(Reply.Refused.class, replace(JobSamples.every("a", INTERVAL, in(18))));
  }

  @Test
  void aDependentExecutionIsSkipped() {
    simulation.apply(JobSamples.every("first", INTERVAL, Simulation.START));
    JobValues job =
        new JobValues()
            .set(JobSchema.ID, "a")
            .set(JobSchema.WEBHOOK_URL, "http://a.test/")
            .set(JobSchema.AFTER, List.of("first"))
            .set(JobSchema.DELAY, Duration.ofHours(1));
    simulation.ask(jobs -> jobs.create(new JobDraft(job, null, null, NamespaceName.DEFAULT)));
    addOpen(MAX_OPEN - 1, SlotEntry.Origin.SCHEDULED);
    workers.advance(25);
    assertNull(simulation.store().reader().outcome(simulation.job("a").number(), in(10)));
    assertEquals("the job already had 10000 open executions", execution(in(20)).reason());
  }
}
