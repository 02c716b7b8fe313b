package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.Explanation.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The explanations of a job that is paused with `until` predict the executions that then run.
class ExplainTimedPauseTest {
  private static final JobId JOB = new JobId("job");
  private static final List<Instant> MINUTES =
      IntStream.rangeClosed(1, 6).mapToObj(minute -> in(60 * minute)).toList();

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
    "210,          , 0, 3456",
    "210, SKIP     , 2, 45",
    "180, SKIP     , 0, 456",
    " 30, SKIP     , 2, 12",
    "210, FIRE_LAST, 0, 3456",
    "210, FIRE_LAST, 1, 3",
    "210, FIRE_LAST, 2, 34",
    " 30, FIRE_LAST, 2, 12",
    "210, FIRE_ALL , 0, 123456",
    "210, FIRE_ALL , 2, 12",
    "210, FIRE_ALL , 4, 1234"
  })
  void aRecurringJobRunsAtThePredictedTimes(
      int untilSeconds, @Nullable Misfire policy, int maxOccurrences, String minutes) {
    Bounds bounds = new Bounds(null, null, maxOccurrences);
    simulation.apply(
        JobSamples.every("job", Duration.ofMinutes(1), in(0), JobSamples.RECURRING, bounds));
    pause(in(untilSeconds), policy);

    assertPredicted(minutes.chars().mapToObj(digit -> in(60 * (digit - '0'))).toList());
  }

  @ParameterizedTest
  @CsvSource({"30, , true", "90, , true", "90, FIRE_LAST, true", "90, SKIP, false"})
  void aOneTimeJobRunsIfThatWasPredicted(int untilSeconds, @Nullable Misfire policy, boolean runs) {
    simulation.apply(JobSamples.once("job", in(60)));
    pause(in(untilSeconds), policy);

    assertPredicted(runs ? List.of(in(60)) : List.of());
  }

  @Test
  void aPauseWithoutAnEndPredictsNoExecution() {
    simulation.apply(JobSamples.once("job", in(60)));
    pause(Pause.OPEN, Misfire.FIRE_ALL);

    assertPredicted(List.of());
  }

  @Test
  void aPastTimeThatThePauseKeepsIsStillOpen() {
    simulation.apply(JobSamples.once("job", in(60)));
    pause(in(300), null);
    simulation.advance(Duration.ofMinutes(2));

    assertEquals(Verdict.OPEN, explain(in(60)).verdict());
    assertEquals(
        "the job is paused until " + in(300) + ": maintenance",
        explain(in(60)).reasons().getLast().text());
  }

  private void pause(Instant until, @Nullable Misfire policy) {
    simulation.apply(
        new PauseCommand.PauseJob(JOB, "maintenance", List.of(), new Pause(until, policy), false));
  }

  private Explanation explain(Instant at) {
    return simulation.scheduler().services().insight().explain(JOB, at, Consistency.LOCAL);
  }

  private void assertPredicted(List<Instant> expected) {
    assertEquals(
        expected,
        MINUTES.stream().filter(at -> explain(at).verdict() == Verdict.WILL_RUN).toList());
    simulation.advance(Duration.ofSeconds(390));
    assertEquals(
        expected,
        simulation.history("job").stream()
            .filter(execution -> execution.outcome() == Outcome.COMPLETED)
            .map(Execution::due)
            .sorted()
            .toList());
  }
}
