package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.model.FailureStreak;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Receivers are notified of every success and of every failure of a one-time job. For a recurring
/// job, they are notified once per failure streak, and again when the job recovers. They are
/// notified of nothing else, and a notification that is sent again keeps its id.
final class NotificationsArrive extends Promise {
  private final Map<String, SeenNotification> received = new HashMap<>();
  private final Map<JobHistory, Expected> expected = new HashMap<>();

  /// Whether a quota has made the leader use an overflow job, which can merge successes.
  private boolean hasOverflowed;

  /// The notifications that the log leads the checker to expect for one job. A one-time job's
  /// failure counts as a failure streak.
  private static final class Expected {
    private final List<Instant> successes = new ArrayList<>();
    private int leastAlarms;
    private int mostAlarms;
    private int leastRecoveries;
    private int mostRecoveries;
    private boolean alarmDue;

    /// Whether a response has paused the job since its last success. That is reported like a
    /// failure, even if the execution ended as cancelled.
    private boolean paused;
  }

  @Override
  void applied(SimulatedNode node, LogEntry entry, List<Reply> replies) {
    for (Command command : entry.commands()) {
      hasOverflowed |= command instanceof NotificationCommand.SendNotifications it && it.overflow();
    }
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    Outcome outcome = FailureStreak.outcome(logged);
    if (outcome == null) {
      return;
    }
    Expected job = expected.computeIfAbsent(history, _ -> new Expected());
    NotificationRule onFailure = history.spec().notifications().onFailure();
    if (outcome == Outcome.COMPLETED && history.spec().notifications().onSuccess() != null) {
      job.successes.add(logged.time());
    }
    if (onFailure == null) {
      return;
    }
    job.paused |=
        logged.command() instanceof ExecutionCommand.RecordAttempt record && record.pauseJob();
    if (!history.recurring()) {
      job.leastAlarms += FailureStreak.isFailedAttempt(logged) ? 1 : 0;
    } else if (outcome == Outcome.COMPLETED) {
      job.mostAlarms += history.mayHaveFailed(onFailure.after()) ? 1 : 0;
      job.mostRecoveries += job.paused || history.mayHaveFailed(1) ? 1 : 0;
      job.paused = false;
      job.leastRecoveries += job.alarmDue ? 1 : 0;
      job.alarmDue = false;
    } else if (!job.alarmDue && reaches(onFailure.after(), logged, history)) {
      job.leastAlarms++;
      job.alarmDue = true;
    }
  }

  private static boolean reaches(int failures, LoggedCommand logged, JobHistory history) {
    return FailureStreak.isFailedAttempt(logged)
        && logged.command() instanceof ExecutionCommand.RecordAttempt record
        && !record.entry().cause().origin().isRedeliveryOrBackfill()
        && history.streak().atLeast() + 1 >= failures;
  }

  @Override
  void notified(SeenNotification notification) {
    SeenNotification known = received.putIfAbsent(notification.id(), notification);
    check(known == null || known.equals(notification), "the id of another", known, notification);
  }

  @Override
  void drained(List<JobHistory> histories) {
    for (JobHistory history : histories) {
      // Skip jobs that may have been deleted. Deleting a job drops its pending notifications, and a
      // new job may have the same id.
      if (history.isStored() && !history.lifecycle().isDeleted() && history.predecessor() == null) {
        Expected job = expected.getOrDefault(history, new Expected());
        checkNoneInvented(job, history);
        checkDestinations(history);
        // A namespace's quota can reject notifications.
        if (history.id().namespace().isDefault()) {
          checkNoneLost(job, history);
        }
      }
    }
  }

  private void checkNoneInvented(Expected job, JobHistory history) {
    List<Instant> successes = new ArrayList<>(job.successes);
    for (Instant time : times(history, "completed")) {
      check(successes.remove(time), "a success that didn't happen", time, history);
    }
    NotificationRule onFailure = history.spec().notifications().onFailure();
    int alarms = times(history, "failed", "missed").size();
    int recoveries = times(history, "recovered").size();
    if (onFailure == null) {
      check(alarms + recoveries == 0, "notified without on_failure", history);
    } else if (history.recurring()) {
      int most = job.mostAlarms + (history.mayHaveFailed(onFailure.after()) ? 1 : 0);
      check(alarms <= most, "too many failure notifications", alarms, most, history);
      check(recoveries <= job.mostRecoveries, "a recovery without a failure", history);
    }
  }

  private void checkDestinations(JobHistory history) {
    JobNotifications rules = history.spec().notifications();
    for (SeenNotification each : received.values()) {
      NotificationRule rule =
          each.event().equals("completed") ? rules.onSuccess() : rules.onFailure();
      check(
          !history.id().value().equals(each.job())
              || (rule != null && each.destination().equals(rule.destination())),
          "the format, headers or routing key differ from the rule",
          each,
          history);
    }
  }

  private void checkNoneLost(Expected job, JobHistory history) {
    List<Instant> successes = times(history, "completed");
    boolean hasDigest = received.values().stream().anyMatch(each -> each.event().equals("digest"));
    check(
        successes.size() == job.successes.size() || (hasOverflowed && hasDigest),
        "a success is lost",
        successes,
        history);
    // A digest stands for many failures and recoveries, and doesn't name them all.
    if (needsEveryAlert(history) || !hasDigest) {
      int alarms = times(history, "failed", "missed", "paused").size();
      check(alarms >= job.leastAlarms, "a failure is lost", alarms, job.leastAlarms, history);
      int recoveries = times(history, "recovered").size();
      check(recoveries >= job.leastRecoveries, "a recovery is lost", recoveries, history);
    }
  }

  /// Returns whether every alert must arrive separately. That is the case for a recurring job that
  /// notifies an alerting service, because such alerts are never merged into a digest.
  private static boolean needsEveryAlert(JobHistory history) {
    return history.recurring()
        && history.spec().notifications().destinations().stream()
            .anyMatch(destination -> destination.format().opensAlerts());
  }

  private List<Instant> times(JobHistory history, String... events) {
    return received.values().stream()
        .filter(each -> history.id().value().equals(each.job()))
        .filter(each -> List.of(events).contains(each.event()))
        .map(SeenNotification::time)
        .sorted()
        .toList();
  }
}
