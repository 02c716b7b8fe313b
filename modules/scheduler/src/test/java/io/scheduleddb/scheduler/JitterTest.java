package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Jitter delays all executions of a job by the same job-specific offset.
class JitterTest {
  private static final Duration JITTER = Duration.ofSeconds(50);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private static JobCommand.CreateJob spread(JobCommand.CreateJob create) {
    JobSpec spec = create.spec();
    return new JobCommand.CreateJob(
        spec.copy(it -> {
          it.metadata = new JobMetadata(null, null, spec.labels());
          it.jitter = JITTER;
          it.exclude = JobExclusions.NOTHING;
          it.placement = QueuePlacement.NONE;
          it.notifications = JobNotifications.NONE;
        }),
        create.firstDue(),
        null,
        null);
  }

  private void every(String id, Misfire misfire, Overlap overlap) {
    Policies policies = new Policies(misfire, overlap, Guarantee.AT_LEAST_ONCE);
    simulation.apply(spread(JobSamples.every(id, MINUTE, in(0), policies, Bounds.NONE)));
  }

  private Duration offset(String id) {
    return simulation.job(id).spec().offset();
  }

  @Test
  void everyExecutionIsDelayedByTheSameOffset() {
    every("nightly", Misfire.FIRE_LAST, Overlap.SKIP);
    Duration offset = offset("nightly");
    assertTrue(offset.compareTo(Duration.ofSeconds(5)) > 0 && offset.compareTo(JITTER) < 0);
    simulation.advance(Duration.ofSeconds(299));
    List<Instant> starts = new ArrayList<>();
    for (int due = 60; due <= 240; due += 60) {
      starts.add(in(due).plus(offset));
    }
    assertEquals(starts, simulation.arrivals("nightly"));
    List<Execution> history = simulation.history("nightly");
    assertEquals(in(60), history.getFirst().due());
    assertEquals(in(60), simulation.deliveries().getFirst().due());
    assertEquals(Duration.ZERO, history.getFirst().attempts().getFirst().lateness());
  }

  @Test
  @Tag("extended")
  void jobsThatAreDueTogetherAreSpread() {
    for (int i = 0; i < 500; i++) {
      simulation.apply(spread(JobSamples.once("job-" + i, in(5))));
    }
    simulation.advance(Duration.ofSeconds(60));
    int[] fifths = new int[5];
    for (int i = 0; i < 500; i++) {
      Instant arrival = simulation.arrivals("job-" + i).getFirst();
      fifths[(int) Duration.between(in(5), arrival).dividedBy(JITTER.dividedBy(5))]++;
    }
    for (int fifth : fifths) {
      assertTrue(fifth > 70 && fifth < 130, Arrays.toString(fifths));
    }
  }

  @Test
  void aJitterDelayCountsAsNeitherLatenessNorMisfire() {
    every("skip", Misfire.SKIP, Overlap.SKIP);
    simulation.sleep(Duration.ofSeconds(58).plus(offset("skip")));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(3));
    assertEquals(List.of(in(60).plus(offset("skip"))), simulation.arrivals("skip"));
  }

  @Test
  void fireLastChoosesTheLastExecutionThatShouldHaveStarted() {
    every("last", Misfire.FIRE_LAST, Overlap.SKIP);
    Duration offset = offset("last");
    // The executions at 60 s and 120 s should have started; the one at 180 s starts later.
    simulation.sleep(Duration.ofSeconds(181));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(57));
    assertEquals(
        List.of(Outcome.MISSED, Outcome.COMPLETED, Outcome.COMPLETED), simulation.outcomes("last"));
    assertEquals(List.of(in(182), in(180).plus(offset)), simulation.arrivals("last"));
  }

  @Test
  void theEarlierCallIsReplacedWhenTheNextStartsAndNotWhenItIsDue() {
    simulation.receiver = _ -> null;
    every("nightly", Misfire.FIRE_LAST, Overlap.REPLACE);
    simulation.advance(Duration.ofSeconds(120));
    assertEquals(List.of(), simulation.history("nightly"));
    simulation.advance(offset("nightly"));
    assertEquals(List.of(Outcome.CANCELLED), simulation.outcomes("nightly"));
    assertEquals(in(120).plus(offset("nightly")), simulation.arrivals("nightly").getLast());
  }

  @Test
  void aJitterAsLongAsTheIntervalIsRejected() {
    for (int seconds : new int[] {59, 60}) {
      JobDraft draft = draft(Duration.ofSeconds(seconds));
      if (seconds < 60) {
        assertEquals(
            draft.get(JobSchema.JITTER),
            simulation.scheduler().services().jobs().preview(draft, 1).spec().jitter());
      } else {
        ProblemException refusal =
            assertThrows(
                ProblemException.class,
                () -> simulation.scheduler().services().jobs().preview(draft, 1));
        assertEquals("/jitter", refusal.problem().errors().getFirst().pointer());
        assertTrue(
            refusal.getMessage().contains("between executions (PT1M)"), refusal.getMessage());
      }
    }
  }

  private static JobDraft draft(Duration jitter) {
    return new JobDraft(
        new JobValues()
            .set(JobSchema.ID, "a")
            .set(JobSchema.CRON_EXPRESSION, "* * * * *")
            .set(JobSchema.JITTER, jitter)
            .set(JobSchema.WEBHOOK_URL, "http://receiver.test/"),
        null,
        null,
        NamespaceName.DEFAULT);
  }

  @Test
  void theOffsetOfAnIdNeverChanges() {
    Schedule once = new Schedule.Once(in(5));
    for (var known : Map.of("a", 28_315L, "order-17", 15_231L, "~", 26_298L).entrySet()) {
      JobCommand.CreateJob create =
          JobSamples.create(known.getKey(), once, in(5), JobSamples.ONCE, Bounds.NONE);
      assertEquals(known.getValue(), spread(create).spec().offset().toMillis(), known.getKey());
    }
  }
}
