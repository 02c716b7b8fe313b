package io.scheduleddb.testkit.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.checker.History.Cancel;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.FinalJob;
import io.scheduleddb.testkit.checker.History.Kind;
import io.scheduleddb.testkit.checker.History.RecordedExecution;
import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// The checker detects each kind of violation in an otherwise correct history.
class DeliveryCheckerTest {
  private static final Instant DUE = Instant.parse("2026-01-01T00:00:10Z");
  private static final Duration INTERVAL = Duration.ofSeconds(2);

  private final List<Create> creates = new ArrayList<>();
  private final List<Cancel> cancels = new ArrayList<>();
  private final List<Received> deliveries = new ArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final Map<String, FinalJob> jobs = new HashMap<>();

  private List<Violation.Kind> found() {
    return violations().stream().map(Violation::kind).toList();
  }

  private List<Violation> violations() {
    History history =
        new History(creates, cancels, List.of(), deliveries, faults, jobs, DUE.plusSeconds(5));
    Duration second = Duration.ofSeconds(1);
    Tolerance tolerance = new Tolerance(second, second.multipliedBy(2), second, second);
    return DeliveryChecker.check(history, tolerance);
  }

  private void create(Kind kind) {
    create(DUE, null, kind);
  }

  private void create(Instant due, @Nullable Duration interval, Kind kind) {
    creates.add(new Create("j", due, interval, DUE.minusSeconds(60), kind));
  }

  private void receive(Instant due, long millisLater, int attempt, int status) {
    receive(due, millisLater, attempt, status, 1);
  }

  private void receive(Instant due, long millisLater, int attempt, int status, long fence) {
    Instant at = due.plusMillis(millisLater);
    deliveries.add(
        new Received(at, "/", "j", "j." + due, due, attempt, fence, Map.of(), "", status));
  }

  private void settle(RecordedExecution... executions) {
    jobs.put("j", new FinalJob("completed", DUE.minusSeconds(60), List.of(executions), ""));
  }

  private static RecordedExecution completed(Instant due) {
    return new RecordedExecution(due, "completed");
  }

  private void goodJob() {
    create(Kind.OK);
    receive(DUE, 3, 1, 200);
    settle(completed(DUE));
  }

  @Test
  void acceptsACorrectHistory() {
    goodJob();
    assertEquals(List.of(), found());
  }

  @Test
  void findsALostJob() {
    create(Kind.OK);
    assertEquals(List.of(Violation.Kind.LOST), found());
  }

  @Test
  void acceptsAMissingJobIfItsCreateResultIsUnknown() {
    create(Kind.INFO);
    assertEquals(List.of(), found());
  }

  @Test
  void findsARejectedJobThatExists() {
    create(Kind.FAIL);
    settle(completed(DUE));
    assertEquals(List.of(Violation.Kind.GHOST), found());
  }

  @Test
  void findsADeliveryOfAJobThatWasNeverCreated() {
    receive(DUE, 1, 1, 200);
    assertEquals(List.of(Violation.Kind.GHOST), found());
  }

  @Test
  void findsAnEarlyDelivery() {
    create(Kind.OK);
    receive(DUE, -1, 1, 200);
    settle(completed(DUE));
    assertEquals(List.of(Violation.Kind.EARLY), found());
  }

  @Test
  void findsADueExecutionWithoutAnOutcome() {
    create(Kind.OK);
    settle(new RecordedExecution(DUE, null));
    assertEquals(List.of(Violation.Kind.UNSETTLED), found());
    settle();
    assertEquals(List.of(Violation.Kind.UNSETTLED), found());
  }

  @Test
  void aMissingExecutionIsReportedWithItsJobsTimeline() {
    create(DUE, INTERVAL, Kind.OK);
    Instant asked = DUE.plusSeconds(1);
    cancels.add(new Cancel("j", asked, asked, Kind.OK, true));
    RecordedExecution other = new RecordedExecution(DUE.plus(INTERVAL), "cancelled");
    jobs.put("j", new FinalJob("cancelled", DUE.minusMillis(6), List.of(other), ""));
    String text = violations().toString();
    for (Object part : List.of(creates.getFirst(), DUE.minusMillis(6), cancels, other)) {
      assertTrue(text.contains(part.toString()), text);
    }
  }

  @Test
  void findsTwoOutcomes() {
    goodJob();
    settle(completed(DUE), new RecordedExecution(DUE, "failed"));
    assertEquals(List.of(Violation.Kind.SETTLED_TWICE), found());
  }

  @Test
  void findsAnExecutionThatWasNotDue() {
    goodJob();
    receive(DUE.plusSeconds(1), 1, 1, 200);
    settle(completed(DUE), completed(DUE.plusSeconds(1)));
    assertEquals(List.of(Violation.Kind.UNEXPECTED), found());
  }

  @Test
  void findsAnOutcomeWithoutDelivery() {
    create(Kind.OK);
    settle(completed(DUE));
    assertEquals(List.of(Violation.Kind.NEVER_DELIVERED), found());
  }

  @Test
  void findsAnUnexplainedSecondDelivery() {
    goodJob();
    receive(DUE, 500, 2, 200);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
  }

  @Test
  void acceptsASecondDeliveryAfterAFailure() {
    create(Kind.OK);
    receive(DUE, 3, 1, 503);
    receive(DUE, 500, 2, 200);
    settle(completed(DUE));
    assertEquals(List.of(), found());
  }

  private void fault(Fault.Kind kind, long millisLater, boolean leader) {
    Instant asked = DUE.plusMillis(millisLater);
    faults.clear();
    faults.add(new Fault(kind, "n1", asked, asked.plusMillis(20), leader, 1));
  }

  @Test
  void acceptsASecondDeliveryOnlyIfAKillExplainsIt() {
    goodJob();
    receive(DUE, 3000, 1, 200, 2);
    fault(Fault.Kind.KILL, 400, true);
    assertEquals(List.of(), found());
    fault(Fault.Kind.KILL, 1400, true);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
    fault(Fault.Kind.KILL, 400, false);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
  }

  @Test
  void findsASecondDeliveryUnderTheSameGrant() {
    goodJob();
    receive(DUE, 3000, 2, 200);
    fault(Fault.Kind.KILL, 400, true);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
  }

  @Test
  void acceptsCallsOfAPartitionedLeaderWithinTheFenceWindow() {
    goodJob();
    receive(DUE, 3000, 2, 200, 2);
    fault(Fault.Kind.KILL, -500, true);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
    fault(Fault.Kind.CUT, -500, true);
    assertEquals(List.of(), found());
    fault(Fault.Kind.CUT, -2500, true);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
  }

  @Test
  void acceptsACallThatASuspendedLeaderWasSending() {
    create(Kind.OK);
    receive(DUE, 4000, 2, 200, 2);
    sent(DUE.plusMillis(15_000), DUE, 1);
    settle(completed(DUE));
    fault(Fault.Kind.PAUSE, 5, true);
    assertEquals(List.of(), found());
    deliveries.removeLast();
    sent(DUE.plusMillis(15_000), DUE.plusMillis(15_000), 1);
    assertEquals(List.of(Violation.Kind.DOUBLED), found());
  }

  private void sent(Instant at, Instant sent, long fence) {
    Map<String, String> headers = Map.of("webhook-timestamp", Long.toString(sent.getEpochSecond()));
    deliveries.add(new Received(at, "/", "j", "j." + DUE, DUE, 1, fence, headers, "", 200));
  }

  @Test
  void findsADeliveryAfterCancel() {
    create(Kind.OK);
    settle(new RecordedExecution(DUE, "cancelled"));
    receive(DUE, 1, 1, 200);
    Instant responded = DUE.minusSeconds(1);
    cancels.add(new Cancel("j", responded.minusMillis(5), responded, Kind.OK, true));
    assertEquals(List.of(Violation.Kind.AFTER_CANCEL), found());
    cancels.set(0, new Cancel("j", responded.minusMillis(5), responded, Kind.OK, false));
    assertEquals(List.of(), found());
  }

  @Test
  void expectsNoOutcomesAfterACancelThatMayHaveTakenEffect() {
    create(DUE, INTERVAL, Kind.OK);
    receive(DUE, 1, 1, 200);
    jobs.put("j", new FinalJob("cancelled", DUE.minusSeconds(60), List.of(completed(DUE)), ""));
    Instant first = DUE.plusSeconds(1);
    Instant second = DUE.plusSeconds(3);
    cancels.add(new Cancel("j", second, second, Kind.OK, true));
    assertEquals(List.of(Violation.Kind.UNSETTLED), found());
    cancels.addFirst(new Cancel("j", first, first, Kind.INFO, false));
    assertEquals(List.of(), found());
  }

  @Test
  void findsAGapInARecurringJob() {
    create(DUE, INTERVAL, Kind.OK);
    receive(DUE, 1, 1, 200);
    receive(DUE.plusSeconds(4), 1, 1, 200);
    settle(completed(DUE), completed(DUE.plusSeconds(4)));
    assertEquals(List.of(Violation.Kind.UNSETTLED), found());
    settle(
        completed(DUE),
        new RecordedExecution(DUE.plusSeconds(2), "missed"),
        completed(DUE.plusSeconds(4)));
    assertEquals(List.of(), found());
  }

  @Test
  void expectsNoOutcomesBeforeAJobWasStored() {
    create(DUE, Duration.ofSeconds(4), Kind.OK);
    receive(DUE.plusSeconds(4), 1, 1, 200);
    List<RecordedExecution> executions = List.of(completed(DUE.plusSeconds(4)));
    jobs.put("j", new FinalJob("pending", DUE.minusMillis(1), executions, ""));
    assertEquals(List.of(Violation.Kind.UNSETTLED), found());
    jobs.put("j", new FinalJob("pending", DUE.plusMillis(1), executions, ""));
    assertEquals(List.of(), found());
  }
}
