package io.scheduleddb.testkit.promises;

import static io.scheduleddb.api.job.Outcome.CANCELLED;
import static io.scheduleddb.api.job.Outcome.COMPLETED;
import static io.scheduleddb.api.job.Outcome.MISSED;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.CalendarCommand.RescheduleJob;
import io.scheduleddb.api.log.JobCommand.CancelJob;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.QueueCommand.Enqueue;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.FinalJobState;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.NaiveCalendars;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job with `max_occurrences: 1` is due every 4 seconds, and is cancelled while it is behind.
/// Each test lists the outcomes of its due times, oldest first.
class NeitherSkippedNorDoubledTest {
  private static final JobId ID = new JobId("job");
  private static final Instant FIRST = Instant.parse("2026-06-01T12:00:00Z");
  private static final Duration INTERVAL = Duration.ofSeconds(4);
  private static final Target.Http TARGET =
      new Target.Http(
          "http://receiver.test/",
          "POST",
          List.of(),
          null,
          Target.Body.ENVELOPE,
          Duration.ofMinutes(1));

  /// The dispatcher records `missed` due times while the cancel command is in flight.
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void doesNotCountTheDueTimesThatTheMisfirePolicyHadDropped(int missed) {
    Outcome[] outcomes =
        IntStream.range(0, 4)
            .mapToObj(i -> i < missed ? MISSED : CANCELLED)
            .toArray(Outcome[]::new);
    assertDoesNotThrow(check(Misfire.FIRE_LAST, outcomes));
  }

  @Test
  void countsTheDueTimesThatWereNotMisfires() {
    assertExceedsLimit(check(Misfire.FIRE_LAST, CANCELLED, CANCELLED));
  }

  @Test
  void countsTheDueTimesThatTheMisfirePolicyKeeps() {
    assertExceedsLimit(check(Misfire.FIRE_ALL, MISSED, MISSED, CANCELLED, CANCELLED));
  }

  @Test
  void countsAnExecutionThatRanBeforeTheJobFellBehind() {
    assertExceedsLimit(check(Misfire.FIRE_LAST, COMPLETED, MISSED, MISSED, CANCELLED, CANCELLED));
  }

  @Test
  void expectsNoOutcomeAfterAPauseThatUsedUpTheLimit() {
    Job job = job(Misfire.SKIP).with(new Pause(due(0).plusSeconds(1), Misfire.FIRE_ALL));
    assertExceedsLimit(check(job, CANCELLED, CANCELLED, CANCELLED, CANCELLED, CANCELLED));
  }

  /// The only execution wasn't a misfire yet, so the command lists no later due time.
  @Test
  void expectsNoReplacementForAnExecutionThatWasMissedWhileTheCancelWasInFlight() {
    assertDoesNotThrow(checkSlowCancel(due(0).plusSeconds(7)));
  }

  @Test
  void expectsAReplacementForAnExecutionThatWasAMisfireBeforeTheCancel() {
    assertSkipped(checkSlowCancel(due(0).plusSeconds(14)));
  }

  /// The job has no next due time until it is rescheduled, so the command lists none.
  @Test
  void expectsNoReplacementIfTheCancelPrecedesTheRescheduling() {
    assertDoesNotThrow(checkMissedInQueue(null));
  }

  @Test
  void expectsTheReplacementThatWasScheduledBeforeTheCancel() {
    assertSkipped(checkMissedInQueue(due(4)));
  }

  /// Returns the final check of a job whose only execution is missed in a queue before the cancel.
  ///
  /// @param replacement the due time that the job gets in between, or null if it gets none
  private static Executable checkMissedInQueue(Instant replacement) {
    Instant missed = due(4).minusSeconds(1);
    Instant asked = due(6);
    Job job = job(Misfire.FIRE_LAST, new QueuePlacement("main", 5, null));
    JobHistory history = new JobHistory(ID, new NaiveCalendars());
    history.store(job, asked.plusSeconds(60));
    Enqueue enqueue = new Enqueue(new SlotEntry(1, FIRST, job.number(), FIRST, 1), 1, null);
    history.log(new LoggedCommand(enqueue, new Reply.Done(), new LogPosition(1, 1), FIRST));
    if (replacement != null) {
      RescheduleJob move = new RescheduleJob(ID, null, replacement, List.of());
      Reply moved = new Reply.Rescheduled(job.number(), true);
      history.log(new LoggedCommand(move, moved, new LogPosition(1, 2), missed));
    }
    history.requests().askCancel(asked);
    Job cancelled = job.moved(JobStatus.CANCELLED, null, asked);
    List<Execution> executions = List.of(execution(0, MISSED, missed));
    FinalJobState ending = new FinalJobState(cancelled, cancelled, executions, List.of(), asked);
    return () -> new NeitherSkippedNorDoubled().ended(ending, history);
  }

  /// Returns the final check of a job whose cancel command lists no due time, and whose first
  /// execution is recorded as missed when that command is applied.
  private static Executable checkSlowCancel(Instant asked) {
    Instant applied = due(0).plusSeconds(15);
    Job job = job(Misfire.FIRE_LAST);
    JobHistory history = new JobHistory(ID, new NaiveCalendars());
    history.store(job, applied.plusSeconds(60));
    history.requests().askCancel(asked);
    Job cancelled = job.moved(JobStatus.CANCELLED, null, applied);
    List<Execution> executions = List.of(execution(0, MISSED, applied));
    FinalJobState ending = new FinalJobState(cancelled, cancelled, executions, List.of(), applied);
    return () -> new NeitherSkippedNorDoubled().ended(ending, history);
  }

  private static void assertSkipped(Executable check) {
    String message = assertThrows(BrokenPromiseException.class, check).getMessage();
    assertTrue(message.contains("an occurrence is skipped"), message);
  }

  private static void assertExceedsLimit(Executable check) {
    String message = assertThrows(BrokenPromiseException.class, check).getMessage();
    assertTrue(message.contains("more than max_occurrences"), message);
  }

  private static Executable check(Misfire misfire, Outcome... outcomes) {
    return check(job(misfire), outcomes);
  }

  /// Returns the final check of a job that is cancelled just after its last due time. The first due
  /// time that didn't complete was pending when the command was prepared.
  private static Executable check(Job job, Outcome... outcomes) {
    Instant now = due(outcomes.length - 1).plusMillis(200);
    JobHistory history = new JobHistory(ID, new NaiveCalendars());
    history.store(job, now.plusSeconds(60));
    history.requests().askCancel(now);

    int pending = List.of(outcomes).lastIndexOf(COMPLETED) + 1;
    List<Instant> passed =
        IntStream.range(pending + 1, outcomes.length).mapToObj(i -> due(i)).toList();
    Job cancelled = job.moved(JobStatus.CANCELLED, null, now).with(job.pause());
    var checker = new NeitherSkippedNorDoubled();
    checker.logged(
        new LoggedCommand(
            new CancelJob(ID, null, List.of(), passed),
            new Reply.Cancelled(cancelled, false),
            new LogPosition(1, 1),
            now),
        history);

    List<Execution> executions =
        IntStream.range(0, outcomes.length).mapToObj(i -> execution(i, outcomes[i], now)).toList();
    return () ->
        checker.ended(new FinalJobState(cancelled, cancelled, executions, List.of(), now), history);
  }

  private static Job job(Misfire misfire) {
    return job(misfire, QueuePlacement.NONE);
  }

  private static Job job(Misfire misfire, QueuePlacement placement) {
    JobSpec spec =
        new JobSpec(
            ID,
            new Schedule.Every(INTERVAL, FIRST),
            new Bounds(null, null, 1),
            new Policies(misfire, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            TARGET,
            RetryPolicy.FORMER_SHORT,
            JobMetadata.NONE,
            null,
            JobExclusions.NOTHING,
            placement,
            JobNotifications.NONE);
    return new Job(
        1, spec, JobStatus.PENDING, FIRST, 1, FIRST, FIRST, 1, null, null, null, Streak.NONE);
  }

  private static Execution execution(int index, Outcome outcome, Instant now) {
    return new Execution(due(index), outcome, now, null, List.of(), SlotEntry.Origin.SCHEDULED);
  }

  private static Instant due(int index) {
    return FIRST.plus(INTERVAL.multipliedBy(index));
  }
}
