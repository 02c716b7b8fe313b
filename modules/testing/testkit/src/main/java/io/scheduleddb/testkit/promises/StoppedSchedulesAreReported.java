package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.NotificationFormat;
import io.scheduleddb.testkit.model.PlannedDestination;
import io.scheduleddb.testkit.model.PlannedSchedule;
import io.scheduleddb.testkit.model.PlannedSchedule.Report;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A schedule that stops succeeding is reported in time and once, its repair sends `recovered`, and
/// a healthy one is never reported. A destination that was down ends with the current state.
///
/// An instance follows one job, and sees only what its worker, its user and its destination see.
public final class StoppedSchedulesAreReported extends Promise {

  /// Allows for a poll, a check that failovers postpone, and retries after connection errors.
  private static final Duration GRACE = Duration.ofMinutes(6);

  /// How long the log may take to learn of a success or a request.
  private static final Duration RECORDING = Duration.ofMinutes(2);

  private static final Duration CLOCK_SKEW = Duration.ofMillis(2 * SimulationSettings.CLOCK_OFF_MS);
  private static final Duration ALERTMANAGER_REFRESH = Duration.ofHours(1);

  /// How long nothing counts as overdue after an outage.
  private static final Duration CATCH_UP = Duration.ofMinutes(5);

  private final PlannedSchedule plan;
  private final @Nullable Report report;
  private final NotificationFormat format;

  /// When the report is due at the latest.
  private @Nullable Instant reportAt;

  /// When the job first succeeded after its episode had begun, or was cancelled or deleted.
  private @Nullable Instant endedAt;

  private boolean hasSucceeded;
  private boolean isRemoved;

  /// Whether the destination has seen a report, even if it answered with an error.
  private boolean mayKnow;

  private @Nullable Accepted last;
  private Instant backoffUntil = Instant.MIN;

  /// @param isRepeatable whether a later call with the same notification has failed
  private record Accepted(SeenNotification notification, Instant at, boolean isRepeatable) {}

  public StoppedSchedulesAreReported(PlannedSchedule plan) {
    this.plan = plan;
    this.report = plan.report();
    this.reportAt = report == null ? null : report.latest();
    this.format = plan.destination().address().format();
  }

  /// Records that the worker or the webhook has finished an execution.
  public void succeeded(Instant now) {
    if (now.isAfter(plan.from())) {
      hasSucceeded = true;
      endedAt = Objects.requireNonNullElse(endedAt, now);
    }
  }

  /// Records that a user cancels or deletes the job instead of repairing it.
  public void removed(Instant now) {
    endedAt = Objects.requireNonNullElse(endedAt, now);
    isRemoved = true;
  }

  /// Records the end of an outage of the whole cluster. A failover isn't one.
  public void outageEnded(Instant now) {
    if (report != null
        && report.event().equals("overdue")
        && reportAt != null
        && now.isBefore(reportAt.plus(GRACE))) {
      reportAt = Collections.max(List.of(reportAt, now.plus(CATCH_UP)));
    }
  }

  /// Records that a retry couldn't connect to `url`, which costs another long backoff after an
  /// outage.
  public void retryFailedToConnect(@Nullable String url, Instant now) {
    if (plan.destination().address().url().equals(url)) {
      backoffUntil = now.plus(PlannedDestination.MAX_RETRY_DELAY);
    }
  }

  /// Checks a notification about the job, which the destination answers with `status`.
  public void arrived(SeenNotification notification, int status, Instant now) {
    check(
        notification.destination().equals(plan.destination().address()),
        "the wrong destination",
        notification,
        plan);
    if (notification.event().equals("missed")) {
      check(
          plan.mayHaveDroppedATime(notification.time().plus(CLOCK_SKEW)),
          "a time is reported as missed too early",
          notification,
          plan);
      return;
    }
    checkIsTrue(notification);
    mayKnow = true;
    if (last != null && last.notification.id().equals(notification.id())) {
      last = new Accepted(notification, last.at, status != 200);
    } else if (status == 200) {
      check(
          last == null || mayFollow(last, notification, now),
          "notified again",
          notification,
          last,
          plan);
      last = new Accepted(notification, now, false);
    }
  }

  private void checkIsTrue(SeenNotification notification) {
    check(report != null, "a healthy job is reported", notification, plan);
    Report expected = Objects.requireNonNull(report);
    if (notification.isRecovery()) {
      check(mayKnow || mayHaveMissed(expected), "a recovery without a report", notification, plan);
      check(
          hasSucceeded || (isRemoved && format.opensAlerts()),
          "a recovery without a success",
          notification,
          plan);
      return;
    }
    Instant time = notification.time();
    check(notification.event().equals(expected.event()), "the wrong event", notification, plan);
    check(
        time.plus(CLOCK_SKEW).isAfter(expected.earliest()),
        "reported too early",
        notification,
        plan);
    check(
        endedAt == null || time.isBefore(endedAt.plus(RECORDING)),
        "reported after its repair",
        notification,
        plan);
  }

  /// Returns whether an alerting service was down while the report of a job that has since been
  /// removed was due. At a quota, that report waits behind others, so the service can get only the
  /// resolution, which it ignores.
  private boolean mayHaveMissed(Report expected) {
    PlannedDestination destination = plan.destination();
    return isRemoved
        && format.opensAlerts()
        && endedAt != null
        && expected.earliest().isBefore(endedAt)
        && destination.downAt().isBefore(endedAt)
        && destination.upAt().isAfter(expected.earliest());
  }

  private boolean mayFollow(Accepted previous, SeenNotification next, Instant now) {
    if (previous.notification.isRecovery() != next.isRecovery()) {
      return next.isRecovery();
    }
    // An execution can still succeed after the cancellation that has resolved its alert.
    return previous.isRepeatable
        || (next.isRecovery() && isRemoved && hasSucceeded)
        || (format == NotificationFormat.ALERTMANAGER
            && !next.isRecovery()
            && now.plus(CLOCK_SKEW).isAfter(previous.at.plus(ALERTMANAGER_REFRESH)));
  }

  /// Checks that the destination has everything that is due by `now`.
  public void checkDeadlines(Instant now) {
    if (endedAt != null) {
      check(
          !awaitsRecovery() || isInTime(endedAt, now),
          "the recovery isn't reported",
          endedAt,
          plan);
      return;
    }
    check(
        now.isBefore(plan.until().plus(plan.interval()).plus(GRACE)),
        "no success after the repair",
        plan);
    if (last == null) {
      check(
          reportAt == null || isInTime(reportAt, now),
          "a stopped schedule isn't reported",
          report,
          plan);
    } else if (format == NotificationFormat.ALERTMANAGER) {
      check(
          isInTime(last.at.plus(ALERTMANAGER_REFRESH), now),
          "the alert isn't refreshed",
          last,
          plan);
    }
  }

  /// Returns whether the episode is over, and no notification is outstanding.
  public boolean isSettled(Instant now) {
    return endedAt != null && now.isAfter(endedAt.plus(GRACE)) && !awaitsRecovery();
  }

  private boolean awaitsRecovery() {
    return mayKnow
        && (!isRemoved || format.opensAlerts())
        && (last == null || !last.notification.isRecovery());
  }

  private boolean isInTime(Instant dueAt, Instant now) {
    return now.isBefore(backoffUntil.plus(GRACE))
        || now.isBefore(plan.destination().deadline(dueAt, GRACE));
  }
}
