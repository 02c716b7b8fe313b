package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand.RecordAttempt;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand.CancelExecution;
import io.scheduleddb.api.log.ManualRunCommand.TriggerJob;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.NaiveCalendars;
import io.scheduleddb.testkit.model.SeenCall;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The receiver is still handling the first call when a later one arrives. The history has no
/// outcome for the first call, as is the case if many newer executions were skipped.
class OverlapsByPolicyOnlyTest {
  private static final JobId ID = new JobId("job");
  private static final Instant FIRST = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant LATER = FIRST.plusSeconds(30);
  private static final Instant END = FIRST.plusSeconds(60);
  private static final Target.Http TARGET =
      new Target.Http(
          "http://receiver.test/",
          "POST",
          List.of(),
          null,
          Target.Body.ENVELOPE,
          Duration.ofMinutes(1));

  private final JobHistory history = new JobHistory(ID, new NaiveCalendars());

  @BeforeEach
  void startFirstCall() {
    JobSpec spec =
        new JobSpec(
            ID,
            new Schedule.Every(Duration.ofSeconds(1), FIRST),
            Bounds.NONE,
            new Policies(Misfire.FIRE_LAST, Overlap.SKIP, Guarantee.AT_LEAST_ONCE),
            TARGET,
            RetryPolicy.FORMER_SHORT,
            new TreeMap<>(),
            null);
    history.store(
        new Job(
            1, spec, JobStatus.PENDING, FIRST, 0, FIRST, FIRST, 1, null, null, null, Streak.NONE),
        END);
    history.calls().occupy(start(FIRST), END);
  }

  @Test
  void acceptsACallAfterACancellationHasAbortedTheEarlierOne() {
    cancelFirstCall();
    recordAbort();
    assertDoesNotThrow(this::checkLaterCall);
  }

  @Test
  void acceptsACallAfterATriggerHasAbortedTheEarlierOne() {
    triggerReplacement();
    recordAbort();
    assertDoesNotThrow(this::checkLaterCall);
  }

  @Test
  void rejectsACallBeforeTheAbortIsRecorded() {
    cancelFirstCall();
    triggerReplacement();
    assertThrows(BrokenPromiseException.class, this::checkLaterCall);
  }

  @Test
  void rejectsACallAfterAnAbortThatNoRequestExplains() {
    recordAbort();
    assertThrows(BrokenPromiseException.class, this::checkLaterCall);
  }

  @Test
  void rejectsARedeliveryThatIsQueuedDuringTheCall() {
    var cause = new SlotEntry.Cause(SlotEntry.Origin.BACKFILLED, null, 0, null);
    var entry = new SlotEntry(1, LATER, 1, FIRST.minusSeconds(1), 1, cause);
    var queued =
        new LoggedCommand(
            new QueueCommand.Enqueue(entry, 1, null),
            new Reply.Done(),
            new LogPosition(1, 1),
            LATER);
    assertThrows(
        BrokenPromiseException.class, () -> new OverlapsByPolicyOnly().logged(queued, history));
  }

  private void checkLaterCall() {
    new OverlapsByPolicyOnly().arrived(start(LATER), history);
  }

  private SeenCall start(Instant due) {
    Delivery delivery = new Delivery(ID, true, TARGET, due, 1, "msg", 1, null);
    SeenCall call = new SeenCall("n1", "n1", delivery, 1, due, due);
    history.calls().start(call);
    return call;
  }

  private void cancelFirstCall() {
    log(new CancelExecution(ID, FIRST, "cancelled on request", List.of(FIRST)));
  }

  private void triggerReplacement() {
    Instant due = FIRST.plusMillis(500);
    history.log(
        new LoggedCommand(
            new TriggerJob(ID, due, Overlap.REPLACE, null, null, List.of(FIRST), null, null),
            new Reply.Placed(history.created(), due, SlotEntry.Origin.TRIGGERED),
            new LogPosition(1, 1),
            due));
    history.observe(
        history.created(),
        List.of(new SlotEntry(1, FIRST, 1, FIRST, 1), new SlotEntry(1, due, 1, due, 1)),
        List.of());
  }

  private void recordAbort() {
    var result = new Attempt.Result(FIRST, LATER, 0, null, ErrorType.CANCELLED, null, null);
    log(
        new RecordAttempt(
            new SlotEntry(1, FIRST, 1, FIRST, 1),
            new Attempt(1, "n1", 1, Duration.ZERO, result),
            new Verdict.Final(Outcome.CANCELLED, "aborted"),
            false));
  }

  private void log(Command command) {
    history.log(new LoggedCommand(command, new Reply.Done(), new LogPosition(1, 1), LATER));
  }
}
