package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry.Origin;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand.CancelExecution;
import io.scheduleddb.api.log.ManualRunCommand.RedeliverExecution;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A queue with a concurrency of 1 has a call in flight that would take a minute.
class LeaseLimitsHoldTest {
  private static final JobId ID = new JobId("job");
  private static final String QUEUE = "main";
  private static final Instant FIRST = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant SECOND = FIRST.plusSeconds(5);
  private static final Duration CALL_TIME = Duration.ofMinutes(1);

  private final LeaseModel model = new LeaseModel();
  private final LeaseLimitsHold checker = new LeaseLimitsHold(model, true);
  private final Job job = job();

  @BeforeEach
  void startFirstCall() {
    model.jobs.put(job.number(), job);
    model.queues.put(QUEUE, Queue.unlimited(QUEUE).copy(it -> it.concurrency = 1));
    call(FIRST);
  }

  @Test
  void rejectsASecondCall() {
    assertLimitExceeded();
  }

  @Test
  void doesNotCountAnAbortedCallWhoseExecutionIsRedelivered() {
    cancelAndRedeliver();
    assertDoesNotThrow(() -> call(SECOND));
  }

  @Test
  void countsTheCallOfTheRedelivery() {
    cancelAndRedeliver();
    call(FIRST);
    assertLimitExceeded();
  }

  private void assertLimitExceeded() {
    String message = assertThrows(BrokenPromiseException.class, () -> call(SECOND)).getMessage();
    assertTrue(message.contains("a concurrency limit is exceeded"), message);
  }

  private void cancelAndRedeliver() {
    apply(new CancelExecution(ID, FIRST, "cancelled", List.of(FIRST)), new Reply.Done());
    apply(
        new RedeliverExecution(ID, FIRST, RedeliveryOptions.because(null), null),
        new Reply.Placed(job, FIRST, Origin.REDELIVERED));
  }

  private void apply(Command command, Reply reply) {
    model.change(command, reply);
    LogEntry entry = new LogEntry(new LogPosition(1, 1), FIRST, List.of(command), 18);
    checker.afterEntry(entry, List.of(reply), null);
  }

  private void call(Instant due) {
    checker.called(new ExecutionKey(job.number(), due), null, due, CALL_TIME);
  }

  private static Job job() {
    JobSpec spec =
        new JobSpec(
            ID,
            new Schedule.Every(Duration.between(FIRST, SECOND), FIRST),
            Bounds.NONE,
            new Policies(Misfire.FIRE_LAST, Overlap.ALLOW, Guarantee.AT_LEAST_ONCE),
            new Target.Http(
                "http://receiver.test/", "POST", List.of(), null, Target.Body.ENVELOPE, CALL_TIME),
            RetryPolicy.FORMER_SHORT,
            JobMetadata.NONE,
            null,
            JobExclusions.NOTHING,
            new QueuePlacement(QUEUE, QueuePlacement.USUAL_PRIORITY, null),
            JobNotifications.NONE);
    return new Job(
        1, spec, JobStatus.PENDING, FIRST, 1, FIRST, FIRST, 1, null, null, null, Streak.NONE);
  }
}
