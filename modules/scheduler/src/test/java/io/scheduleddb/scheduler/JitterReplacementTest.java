package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A replacement that shortens a job's jitter applies to the pending execution.
@Tag("extended")
class JitterReplacementTest {
  /// Gives job "a" an offset of 28.315 s, which exceeds the misfire threshold.
  private static final Duration JITTER = Duration.ofSeconds(50);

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
  @CsvSource({"60,", "120,", "60, key", "120, key"})
  void thePendingExecutionStartsOnTimeAfterTheJitterIsRemoved(int interval, @Nullable String key) {
    replace(every(60).with(JobSchema.JITTER, JITTER).with(JobSchema.CONCURRENCY_KEY, key));
    replace(every(interval).with(JobSchema.CONCURRENCY_KEY, key));
    simulation.advance(Duration.ofSeconds(100));
    assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("a"));
    assertEquals(in(60).getEpochSecond(), simulation.arrivals("a").getFirst().getEpochSecond());
  }

  @Test
  void anExecutionWhoseNewStartHasPassedStartsImmediately() {
    replace(every(60).with(JobSchema.JITTER, JITTER));
    simulation.advance(Duration.ofSeconds(64));
    replace(every(60));
    simulation.advance(Duration.ofSeconds(30));
    assertEquals(List.of(in(65).plusMillis(1)), simulation.arrivals("a"));
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 120})
  void thePendingExecutionKeepsItsStartInFormat17(int interval) {
    simulation.format = 17;
    replace(every(60).with(JobSchema.JITTER, JITTER));
    replace(every(interval));
    simulation.advance(Duration.ofSeconds(100));
    assertEquals(List.of(Outcome.MISSED), simulation.outcomes("a"));
  }

  private static JobDraft every(int seconds) {
    return JobSamples.draft("a", Duration.ofSeconds(seconds), in(60), Bounds.NONE)
        .with(JobSchema.MISFIRE_POLICY, Misfire.SKIP);
  }

  private void replace(JobDraft draft) {
    simulation.ask(jobs -> jobs.replace(draft, Precondition.none()));
  }
}
