package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.Outcome.CANCELLED;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A job is due every minute, and its pause ends during an outage. Two scheduled times fall within
/// the pause, and three more pass before the job is replaced or cancelled.
@Tag("extended")
class OverdueAfterPauseTest {
  private static final JobId ID = new JobId("job");
  private static final Instant PAUSE_END = in(150);
  private static final Instant OUTAGE_END = in(330);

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

  /// `outcomes` has one letter per scheduled time: `C` for completed and `M` for missed.
  @ParameterizedTest
  @CsvSource({
    "SKIP, SKIP, 3600, MMMMM",
    "SKIP, FIRE_LAST, 3600, MMMMC",
    "SKIP, FIRE_ALL, 3600, MMCCC",
    "SKIP, FIRE_ALL, 100, MMMCC",
    "FIRE_LAST, SKIP, 3600, MCMMM",
    "FIRE_LAST, FIRE_LAST, 20, MCMMM",
    "FIRE_ALL, FIRE_LAST, 3600, CCMMC"
  })
  void aReplacementDoesNotChangeWhichExecutionsAreDelivered(
      Misfire inPause, Misfire misfire, int maxAge, String outcomes) {
    JobDraft draft = every(60, misfire).with(JobSchema.MISFIRE_MAX_AGE, Duration.ofSeconds(maxAge));
    JobId untouched = new JobId("untouched");
    createPaused(draft, ID, inPause);
    createPaused(draft, untouched, inPause);
    fallBehind(ID, untouched);
    replace(every(3_600, misfire));
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(outcomes, letters("untouched"));
    assertEquals(outcomes, letters("job"));
  }

  /// The job would have ended with the last of the `recorded` scheduled times.
  @ParameterizedTest
  @CsvSource({
    "SKIP, SKIP, 1, 5",
    "SKIP, FIRE_LAST, 1, 5",
    "SKIP, FIRE_ALL, 1, 3",
    "FIRE_LAST, SKIP, 1, 2",
    "FIRE_ALL, FIRE_LAST, 2, 2",
    "FIRE_ALL, FIRE_LAST, 3, 5"
  })
  void aCancellationRecordsEachScheduledTimeUpToMaxOccurrences(
      Misfire inPause, Misfire misfire, long max, int recorded) {
    JobDraft draft = every(60, misfire).with(JobSchema.MAX_OCCURRENCES, max);
    JobId untouched = new JobId("untouched");
    createPaused(draft, ID, inPause);
    createPaused(draft, untouched, inPause);
    fallBehind(ID, untouched);
    simulation.ask(jobs -> jobs.cancel(ID, null, Precondition.none()));
    simulation.advance(Duration.ofSeconds(5));
    assertEquals(recorded, simulation.outcomes("untouched").size());
    assertEquals(Collections.nCopies(recorded, CANCELLED), simulation.outcomes("job"));
  }

  private void createPaused(JobDraft draft, JobId id, Misfire inPause) {
    replace(draft.with(JobSchema.ID, id.value()));
    simulation.askServices(
        services -> services.pauses().pause(id, null, inPause, null, Precondition.none()));
  }

  /// Resumes the jobs, and lets time pass without a step of the dispatcher.
  private void fallBehind(JobId... ids) {
    simulation.sleep(Duration.between(simulation.now(), PAUSE_END));
    List.of(ids).forEach(id -> simulation.resume(id.value()));
    simulation.sleep(Duration.between(simulation.now(), OUTAGE_END));
  }

  private String letters(String id) {
    return simulation.history(id).stream()
        .filter(execution -> execution.due().isBefore(OUTAGE_END))
        .map(Execution::outcome)
        .map(Outcome::name)
        .map(name -> name.substring(0, 1))
        .collect(Collectors.joining());
  }

  private static JobDraft every(int seconds, Misfire misfire) {
    return JobSamples.draft("job", Duration.ofSeconds(seconds), in(60), Bounds.NONE)
        .with(JobSchema.MISFIRE_POLICY, misfire)
        .with(JobSchema.OVERLAP_POLICY, Overlap.ALLOW);
  }

  private void replace(JobDraft draft) {
    simulation.ask(jobs -> jobs.replace(draft, Precondition.none()));
  }
}
