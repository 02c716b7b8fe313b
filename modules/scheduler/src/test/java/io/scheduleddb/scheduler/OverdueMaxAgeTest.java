package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.Outcome.CANCELLED;
import static io.scheduleddb.api.job.Outcome.COMPLETED;
import static io.scheduleddb.api.job.Outcome.MISSED;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Replacing or cancelling an overdue job applies `misfire_max_age` and `jitter` as the dispatcher
/// does.
@Tag("extended")
class OverdueMaxAgeTest {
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

  @ParameterizedTest
  @CsvSource({
    "SKIP, 125, false, 1", "SKIP, 125, true, 1",
    "SKIP, 135, false, 0", "SKIP, 135, true, 0",
    "FIRE_LAST, 135, false, 1", "FIRE_LAST, 135, true, 1",
    "FIRE_LAST, 150, false, 0", "FIRE_LAST, 150, true, 0"
  })
  void aReplacementDoesNotChangeWhichOverdueExecutionsAreDelivered(
      Misfire misfire, int now, boolean replaced, int calls) {
    replace(every(60, misfire));
    simulation.sleep(Duration.between(simulation.now(), in(now)));
    if (replaced) {
      replace(every(3_600, misfire));
    }
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(MISSED, simulation.outcomes("job").getFirst());
    assertEquals(2, simulation.outcomes("job").size());
    assertEquals(calls, simulation.arrivals("job").size());
  }

  @ParameterizedTest
  @CsvSource({"SKIP, false, 1", "SKIP, true, 1", "FIRE_LAST, false, 2", "FIRE_LAST, true, 2"})
  void anExecutionThatJitterStillDelaysIsNotPartOfTheBacklog(
      Misfire misfire, boolean replaced, int calls) {
    replace(withJitter(every(60, misfire)));
    Duration offset = simulation.job("job").spec().offset();
    // The execution at 180 s is due, but starts one second from now.
    simulation.sleep(Duration.between(simulation.now(), in(179).plus(offset)));
    assertTrue(simulation.now().isAfter(in(180)), offset::toString);
    if (replaced) {
      replace(withJitter(every(3_600, misfire)));
    }
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(calls, simulation.arrivals("job").size());
    assertEquals(COMPLETED, simulation.outcomes("job").get(2));
  }

  private static JobDraft withJitter(JobDraft draft) {
    return draft
        .with(JobSchema.JITTER, Duration.ofSeconds(50))
        .with(JobSchema.MISFIRE_MAX_AGE, Duration.ofHours(1));
  }

  @Test
  void aCancellationCountsTheExecutionsThatAreNotMisfiresTowardMaxOccurrences() {
    replace(
        every(4, Misfire.SKIP)
            .with(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(11))
            .with(JobSchema.MAX_OCCURRENCES, 2L));
    // The execution at 60 s is too old. Those at 64 s and 68 s use up the limit.
    simulation.sleep(Duration.between(simulation.now(), in(73)));
    simulation.ask(jobs -> jobs.cancel(new JobId("job"), null, Precondition.none()));
    assertEquals(List.of(CANCELLED, CANCELLED, CANCELLED), simulation.outcomes("job"));
  }

  private static JobDraft every(int seconds, Misfire misfire) {
    return JobSamples.draft("job", Duration.ofSeconds(seconds), in(60), Bounds.NONE)
        .with(JobSchema.MISFIRE_POLICY, misfire)
        .with(JobSchema.OVERLAP_POLICY, Overlap.ALLOW)
        .with(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(20));
  }

  private void replace(JobDraft draft) {
    simulation.ask(jobs -> jobs.replace(draft, Precondition.none()));
  }
}
