package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Cancels an execution that became due while its leader was failing.
class UncertainCancellationTest {
  private static final JobId JOB = new JobId("a");
  private static final String QUEUE = "mail";

  private Simulation cluster;

  @BeforeEach
  void failOver(@TempDir Path directory) {
    cluster = new Simulation(directory, 1);
    cluster.apply(new QueueCommand.PutQueue(Queue.unlimited(QUEUE), false));
    var placement = new QueuePlacement(QUEUE, QueuePlacement.USUAL_PRIORITY, null);
    cluster.apply(JobSamples.in(placement, JobSamples.once(JOB.value(), in(10))));
    cluster.advance(Duration.ofMillis(9_990));
    cluster.sleep(Duration.ofMillis(20));
    cluster.crash();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private Reply cancel(@Nullable String waitingIn) {
    return cluster.apply(
        new ManualRunCommand.CancelExecution(JOB, in(10), "no", List.of(), waitingIn));
  }

  @Test
  void theNewLeaderDoesNotCallIt() {
    assertInstanceOf(Reply.Done.class, cancel(null));
    cluster.advance(Duration.ofSeconds(30));
    assertEquals(List.of(), cluster.deliveries());
    assertEquals(List.of(Outcome.CANCELLED), cluster.outcomes(JOB.value()));
  }

  @Test
  void emptyingItsQueueLeavesItAloneLikeARunningOne() {
    assertInstanceOf(Reply.Refused.class, cancel(QUEUE));
    cluster.advance(Duration.ofSeconds(30));
    assertEquals(List.of(Outcome.COMPLETED), cluster.outcomes(JOB.value()));
  }

  @Test
  void itIsRefusedDuringARollingUpgrade() {
    cluster.format = LogFormat.VERSION_1_5;
    assertEquals(
        Problem.Kind.UNAVAILABLE,
        assertInstanceOf(Reply.Refused.class, cancel(null)).problem().kind());
  }
}
