package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A recurring job with both a `timestamp` and a cron expression first runs at the timestamp.
class FirstRunTest {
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

  private static JobDraft draft(Instant first, @Nullable Boolean recurring, Bounds bounds) {
    JobValues when =
        new JobValues().set(JobSchema.TIMESTAMP, first).set(JobSchema.CRON_EXPRESSION, "* * * * *");
    return JobSamples.draft("r", when.set(JobSchema.TYPE, recurring), bounds);
  }

  private Job create(Instant first) {
    return simulation.ask(jobs -> jobs.create(draft(first, true, Bounds.NONE))).job();
  }

  @Test
  void theScheduleContinuesAfterTheFirstRun() {
    assertEquals(in(90), create(in(90)).nextDue());
    simulation.advance(Duration.ofSeconds(200));
    assertEquals(List.of(in(90), in(120), in(180)), simulation.arrivals("r"));
  }

  @Test
  void aPastFirstRunIsDueImmediately() {
    create(in(-90));
    simulation.advance(Duration.ofSeconds(61));
    assertEquals(List.of(in(1).plusMillis(1), in(60)), simulation.arrivals("r"));
  }

  @Test
  void repeatingTheRequestDoesNotMoveTheFirstRun() {
    create(in(90));
    JobDraft same = draft(in(90), true, Bounds.NONE);
    Job after = simulation.ask(jobs -> jobs.replace(same, Precondition.none())).job();
    assertEquals(in(90), after.nextDue());
    simulation.advance(Duration.ofSeconds(100));
    simulation.ask(jobs -> jobs.replace(same, Precondition.none()));
    simulation.advance(Duration.ofSeconds(50));
    assertEquals(List.of(in(90), in(120)), simulation.arrivals("r"));
  }

  @Test
  void aTimestampThatCannotBeAFirstRunIsRefused() {
    assertEquals("/timestamp", pointer(draft(in(90), null, Bounds.NONE)));
    assertEquals("/start_date", pointer(draft(in(90), true, new Bounds(in(5), null, 0))));
    assertEquals("/last_date", pointer(draft(in(90), true, new Bounds(null, in(80), 0))));
  }

  private String pointer(JobDraft draft) {
    ProblemException refusal =
        assertThrows(ProblemException.class, () -> simulation.ask(jobs -> jobs.create(draft)));
    return refusal.problem().errors().getFirst().pointer();
  }
}
