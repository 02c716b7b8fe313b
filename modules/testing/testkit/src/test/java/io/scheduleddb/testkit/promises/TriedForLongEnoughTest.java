package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.CalendarCommand.PutCalendar;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand.AdvanceJob;
import io.scheduleddb.api.log.ExecutionCommand.RecordAttempt;
import io.scheduleddb.api.log.ExecutionCommand.SkipExecutions;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand.RetryJob;
import io.scheduleddb.api.log.QueueCommand.Enqueue;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.NaiveCalendars;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A job is due every ten seconds. Its first execution is retried after the second was skipped, and
/// the third is excluded when it is already overdue. If the job had advanced to the third, that
/// execution can stay, so the retry isn't limited by the fourth.
class TriedForLongEnoughTest {
  private static final JobId ID = new JobId("job");
  private static final Instant FIRST = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant NOW = at(25);

  private final NaiveCalendars calendars = new NaiveCalendars();
  private final JobHistory history = new JobHistory(ID, calendars);
  private final TriedForLongEnough checker = new TriedForLongEnough();

  @BeforeEach
  void startFirstExecution() {
    var excluded = new Exclusions.Period.Exact(at(10), at(21));
    Exclusions exclusions =
        new Exclusions(
            "UTC",
            new TreeSet<>(),
            new TreeSet<>(),
            new TreeSet<>(),
            List.of(),
            List.of(excluded),
            List.of());
    calendars.put(new PutCalendar("closed", exclusions, null));
    JobSpec spec =
        new JobSpec(
            ID,
            new Schedule.Every(Duration.ofSeconds(10), FIRST),
            Bounds.NONE,
            new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            new Target.Http(
                "http://receiver.test/",
                "POST",
                List.of(),
                null,
                Target.Body.ENVELOPE,
                Duration.ofMinutes(1)),
            RetryPolicy.DEFAULT,
            JobMetadata.NONE,
            null,
            new JobExclusions(List.of("closed"), null),
            QueuePlacement.NONE,
            JobNotifications.NONE);
    history.store(
        new Job(
            1, spec, JobStatus.PENDING, FIRST, 1, FIRST, FIRST, 1, null, null, null, Streak.NONE),
        at(60));
    log(new AdvanceJob(1, FIRST, at(10)));
  }

  @Test
  void aRetryMayPassTheNextDueTimeWhileAnExcludedExecutionIsWaiting() {
    skipTo(at(20));
    assertDoesNotThrow(() -> retryAt(at(35)));
  }

  @Test
  void theExcludedExecutionKeepsWaitingWhenARetryIsQueuedOrRequested() {
    skipTo(at(20));
    log(new Enqueue(entry(FIRST, 2), 1, null));
    log(new RetryJob(ID, null, List.of(), false, List.of()));
    assertDoesNotThrow(() -> retryAt(at(35)));
  }

  @Test
  void aRetryMustPrecedeTheNextDueTimeIfNoExecutionIsWaiting() {
    skipTo(at(30));
    assertDoesNotThrow(() -> retryAt(at(29)));
    String message = assertThrows(BrokenPromiseException.class, () -> retryAt(at(35))).getMessage();
    assertTrue(message.contains("a retry would delay"), message);
  }

  private void skipTo(Instant next) {
    log(new SkipExecutions(entry(at(10), 1), 1, List.of(), Outcome.SKIPPED, null, next));
  }

  private void retryAt(Instant retry) {
    var result = new Attempt.Result(NOW, NOW, 503, null, ErrorType.HTTP_ERROR, null, null);
    Attempt attempt = new Attempt(2, "n1", 1, Duration.ZERO, result);
    log(new RecordAttempt(entry(FIRST, 2), attempt, new Verdict.Retry(retry), false));
  }

  private void log(Command command) {
    checker.logged(
        new LoggedCommand(command, new Reply.Done(), new LogPosition(1, 1), NOW), history);
  }

  private static SlotEntry entry(Instant due, int attempt) {
    return new SlotEntry(1, due, 1, due, attempt);
  }

  private static Instant at(int second) {
    return FIRST.plusSeconds(second);
  }
}
