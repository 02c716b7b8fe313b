package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.web.WatchedSchedule.Notice;
import io.scheduleddb.web.WatchedSchedule.Period;
import io.scheduleddb.web.WatchedSchedule.Target;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Crosses each [Situation] with webhooks, callbacks and workers, and with hourly, nightly, monthly
/// and one-time jobs. A schedule that has stopped is reported with its cause within a day, and
/// correct slow work stays quiet unless it costs a time and takes a day. A one-time job is reported
/// only if its delay can't be intended.
///
/// Whether the work was done follows from what its handlers saw, and the cause from what the test
/// did. The product's own explanations are only checked against that.
///
/// Never rerun: its cases are generated, and its clock is simulated.
@Tag("extended")
class LateWorkTest extends HealthFixture {
  private static final Instant FIRST_DUE = Instant.parse("2026-01-02T05:25:00Z");

  /// The first step after the day has ended.
  private static final Instant DEADLINE = FIRST_DUE.plus(Duration.ofDays(1)).plusSeconds(310);

  private static final int STEPS = Situation.AFTER_A_DAY + 4;

  /// A lease has a heartbeat at every such step.
  private static final int HEARTBEAT_STEPS = 40;

  private final Map<String, WatchedSchedule> schedules = new LinkedHashMap<>();
  private final Set<WatchedSchedule> explained = new HashSet<>();

  @ParameterizedTest
  @EnumSource
  void workIsDoneOrReportedWithItsCause(Situation situation) {
    for (Target target : situation.targets) {
      for (Period period : Period.values()) {
        WatchedSchedule it = new WatchedSchedule(http, target, period);
        schedules.put(it.namespace, it);
        // The worker has offered the handler before.
        it.enqueue(1, "q", Target.WORKER.fields);
        it.work(it::finish);
      }
    }
    hours(1);
    schedules.values().forEach(situation::begin);
    for (int step = 0; step < STEPS && !schedules.isEmpty(); step++) {
      step(situation, step);
    }
    schedules.values().forEach(it -> assertAll(it.namespace, () -> judgeAtEnd(it, situation)));
  }

  private static void judgeAtEnd(WatchedSchedule it, Situation situation) {
    if (it.period == Period.ONCE) {
      assertEquals(situation.stopsOneTimeJob() ? List.of("overdue") : List.of(), events(it));
      for (Notice notice : it.notices) {
        assertHas(Objects.requireNonNull(situation.cause).text(), notice.body().getString("text"));
        assertTrue(notice.seenAt().isAfter(FIRST_DUE.plus(Duration.ofHours(1))), notice::toString);
      }
    } else if (situation.outlasts(it.period)) {
      assertEquals(List.of("overdue", "recovered"), events(it));
      assertTrue(it.notices.getFirst().seenAt().isAfter(FIRST_DUE.plus(Duration.ofDays(1))));
    } else {
      judge(it, situation.cause);
    }
  }

  private static List<String> events(WatchedSchedule it) {
    return it.notices.stream().map(each -> each.body().getString("event")).toList();
  }

  private void step(Situation situation, int step) {
    for (WatchedSchedule it : List.copyOf(schedules.values())) {
      if (step == HEARTBEAT_STEPS) {
        it.held.forEach(token -> it.report(token, "heartbeat", "{}"));
      }
      situation.step(it, step);
      if (!it.notices.isEmpty() && situation.cause != null && it.period != Period.ONCE) {
        assertAll(it.namespace, () -> follow(it, situation.cause));
      }
    }
    minutes(30);
    while (!scheduler.receiver.accepted.isEmpty()) {
      Delivery call = scheduler.receiver.accepted.remove();
      WatchedSchedule it = schedules.get(call.job().namespace().value());
      if (it != null) {
        it.receive(call, token -> situation.handle(it, token));
      }
    }
  }

  /// Checks a reported schedule right after its worker's poll, because a queue forgets idle
  /// workers. It is deleted once it has had time to send a second notification.
  private void follow(WatchedSchedule it, Situation.Cause cause) {
    Instant seenAt = it.notices.getFirst().seenAt();
    if (explained.add(it)) {
      checkAnswers(it, cause);
    } else if (seenAt.plus(Duration.ofHours(1)).isBefore(scheduler.now())) {
      judge(it, cause);
      it.send(204, "DELETE", "?force=true", "");
      schedules.remove(it.namespace);
    }
  }

  private static void judge(WatchedSchedule it, Situation.@Nullable Cause cause) {
    assertEquals(cause == null, it.finished > 0, "whether the work was done");
    if (it.finished > 0) {
      assertEquals(List.of(), it.notices);
      assertEquals("'healthy'", HttpWorker.at(it.get("/jobs/a"), "/health/status"));
      return;
    }
    assertEquals(List.of("overdue"), events(it));
    Notice notice = it.notices.getFirst();
    assertTrue(notice.seenAt().isAfter(FIRST_DUE.plus(Duration.ofHours(1))), notice::toString);
    // Children begin to wait at a step, so their day ends just after another.
    Instant deadline =
        it.suspendedAt == null ? DEADLINE : it.suspendedAt.plus(Duration.ofDays(1).plusMinutes(31));
    assertFalse(notice.seenAt().isAfter(deadline), notice::toString);
    assertEquals("'unhealthy'", HttpWorker.at(it.get("/jobs/a"), "/health/status"));
  }

  /// Returns the time of the oldest waiting execution, which may have replaced the first.
  private static String waitingDue(WatchedSchedule it) {
    return it
        .get("/executions?job=a&status=waiting")
        .getJsonArray("executions")
        .getValuesAs(JsonObject.class)
        .stream()
        .map(execution -> execution.getString("scheduled_at"))
        .min(String::compareTo)
        .orElseThrow();
  }

  /// Checks that the notification, the health, the execution and the queue all name the cause.
  private static void checkAnswers(WatchedSchedule it, Situation.Cause cause) {
    JsonObject notice = it.notices.getFirst().body();
    JsonObject health = it.get("/jobs/a").getJsonObject("health");
    assertHas(cause.text(), notice.getString("text"));
    assertHas(cause.text(), health.getString("detail"));
    assertEquals(cause.reason(), health.getString("reason"));
    if (cause.waitingFor() != null) {
      assertEquals(cause.waitingFor(), notice.getString("waiting_for"));
      assertEquals(
          cause.waitingFor(),
          it.get("/jobs/a/executions/" + waitingDue(it)).getString("waiting_for"));
    }
    if (cause.queueCode() != null) {
      assertEquals(
          "'" + cause.queueCode() + "'",
          HttpWorker.at(it.get("/queues/q?explain=true"), "/obstacles/0/code"));
      String reasons =
          it
              .get("/jobs/a/explain?at=" + waitingDue(it))
              .getJsonArray("reasons")
              .getValuesAs(JsonObject.class)
              .stream()
              .map(reason -> reason.getString("text"))
              .collect(Collectors.joining("; "));
      boolean lacksWorker = "worker".equals(cause.waitingFor());
      assertHas(lacksWorker ? "for the handler \"h\"" : cause.text(), reasons);
      assertEquals(lacksWorker, reasons.contains("waiting for a worker"), reasons);
    }
  }
}
