package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A deposed leader can decide to complete a job without a URL after the job has got one.
@Tag("extended")
class LateCompletionTest {
  @TempDir Path directory;

  @Test
  void aJobThatHasGotAUrlIsCalled() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      assertEquals(new Reply.Stale(), completeAfterAddingAUrl(simulation));
      simulation.advance(Duration.ofSeconds(3));
      assertEquals(1, simulation.arrivals("job").size());
    }
  }

  @Test
  void theCompletionAppliesDuringARollingUpgrade() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      simulation.format = LogFormat.VERSION_1_3;
      assertEquals(new Reply.Done(), completeAfterAddingAUrl(simulation));
    }
  }

  private static Reply completeAfterAddingAUrl(Simulation simulation) {
    JobCommand.CreateJob withUrl = JobSamples.once("job", in(20));
    simulation.apply(JobSamples.uncalled(withUrl));
    simulation.advance(Duration.between(simulation.now(), in(19)));
    long fence = simulation.store().reader().grants().getLast().fence();
    SlotEntry entry =
        simulation.store().reader().entries(simulation.job("job").number()).getFirst();
    simulation.apply(
        new JobCommand.ReplaceJob(withUrl, simulation.now(), List.of(), List.of(), List.of()));
    return simulation.apply(
        new ExecutionCommand.SkipExecutions(
            entry, fence, List.of(), Outcome.COMPLETED, null, null));
  }
}
