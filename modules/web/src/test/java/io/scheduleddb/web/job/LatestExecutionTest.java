package io.scheduleddb.web.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.web.InProcessScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class LatestExecutionTest {
  private static final Instant NOW = InProcessScheduler.NOW;

  private static Job job(String when, JobStatus status) {
    try (InProcessScheduler scheduler = new InProcessScheduler()) {
      JobDraft draft = JobForm.read("{" + when + "}", (String) null);
      return scheduler.services().jobs().create(draft).job().as(status);
    }
  }

  private static Job once(JobStatus status) {
    return job("\"timestamp\":1893488400", status);
  }

  /// @param due seconds from now, like `recorded`
  private static Execution execution(int due, @Nullable Outcome outcome, int recorded, int tries) {
    Attempt.Result result = new Attempt.Result(NOW, NOW, 500, null, null, null, null);
    return new Execution(
        NOW.plusSeconds(due),
        outcome,
        outcome == null ? null : NOW.plusSeconds(recorded),
        null,
        tries == 0 ? List.of() : List.of(new Attempt(1, "n", 1, Duration.ZERO, result)),
        SlotEntry.Origin.SCHEDULED);
  }

  @Test
  void aCancelledJobThatIsRescheduledEarlierShowsItsNewExecution() {
    Execution cancelled = execution(3_600, Outcome.CANCELLED, 1, 0);
    Execution delivered = execution(5, Outcome.COMPLETED, 6, 1);
    List<Execution> both = List.of(cancelled, delivered);
    assertEquals(delivered, LatestExecution.of(once(JobStatus.COMPLETED), both));
    assertEquals(cancelled, LatestExecution.of(once(JobStatus.CANCELLED), List.of(cancelled)));
    assertEquals(null, LatestExecution.of(once(JobStatus.PENDING), List.of(cancelled)));
  }

  @Test
  void ignoresAttemptsFromBeforeTheJobWasRescheduled() {
    Execution broken = execution(3, Outcome.CANCELLED, 4, 1);
    Execution open = execution(2, null, 0, 1);
    assertEquals(null, LatestExecution.of(once(JobStatus.PENDING), List.of(broken)));
    assertEquals(open, LatestExecution.of(once(JobStatus.IN_PROGRESS), List.of(broken, open)));
    Execution failed = execution(2, Outcome.FAILED, 9, 1);
    assertEquals(failed, LatestExecution.of(once(JobStatus.FAILED), List.of(broken, failed)));
  }

  @Test
  void aRecurringJobIgnoresACancelledFutureExecution() {
    Job job = job("\"interval\":\"1h\"", JobStatus.PENDING);
    Execution ahead = execution(3_600, Outcome.CANCELLED, 1, 0);
    Execution newest = execution(9, Outcome.FAILED, 10, 1);
    List<Execution> all = List.of(ahead, newest, execution(5, Outcome.COMPLETED, 20, 1));
    assertEquals(newest, LatestExecution.of(job, all));
    assertEquals(ahead, LatestExecution.of(job.as(JobStatus.CANCELLED), all));
  }
}
