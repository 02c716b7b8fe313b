package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.testkit.model.FailureStreak;
import io.scheduleddb.testkit.model.JobHistory;
import io.scheduleddb.testkit.model.LoggedCommand;
import io.scheduleddb.testkit.model.SeenNotification;
import io.scheduleddb.testkit.model.SentNotification;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// A notification keeps its id, and is retried until its receiver accepts it or rejects it for
/// good. Every success is reported, and every failure of a one-time job, for which a rejected
/// notification is repeated. [StreaksAreReported] covers the failures of recurring jobs.
final class NotificationsArrive extends Promise {

  private final Map<String, SeenNotification> received = new HashMap<>();
  private final Map<JobHistory, Expected> expected = new HashMap<>();

  private static final class Expected {
    private final List<LoggedCommand> successes = new ArrayList<>();
    private final List<LoggedCommand> failures = new ArrayList<>();
    private boolean isFailed;
  }

  private Expected expected(JobHistory history) {
    return expected.computeIfAbsent(history, _ -> new Expected());
  }

  @Override
  void logged(LoggedCommand logged, JobHistory history) {
    if (FailureStreak.outcome(logged) == Outcome.COMPLETED) {
      expected(history).successes.add(logged);
    } else if (FailureStreak.isFailedAttempt(logged) && !history.recurring()) {
      expected(history).failures.add(logged);
      expected(history).isFailed = true;
    }
  }

  @Override
  void recorded(Job job, List<Execution> newest, JobHistory history) {
    expected(history).isFailed &=
        job.status() != JobStatus.COMPLETED && job.status() != JobStatus.CANCELLED;
  }

  @Override
  void notified(SentNotification notification) {
    SeenNotification seen = notification.seen();
    SeenNotification known = received.putIfAbsent(seen.id(), seen);
    check(known == null || known.equals(seen), "the id of another", known, seen);
  }

  @Override
  void drained(List<JobHistory> histories, List<SentNotification> notifications) {
    for (SentNotification each : notifications) {
      check(each.isAccepted() || each.isRejected(), "a notification was given up", each);
    }
    for (JobHistory history : histories) {
      if (history.isStored()) {
        checkNoneInvented(history, notifications);
        // Deleting a job drops its pending notifications.
        if (!history.lifecycle().isDeleted()) {
          checkSuccesses(history, notifications);
          checkFailures(history, notifications);
        }
      }
    }
  }

  private void checkNoneInvented(JobHistory history, List<SentNotification> all) {
    JobNotifications rules = history.spec().notifications();
    List<Instant> successes =
        new ArrayList<>(expected(history).successes.stream().map(LoggedCommand::time).toList());
    for (SentNotification each : all) {
      if (each.names(history)) {
        NotificationRule rule = each.is("completed") ? rules.onSuccess() : rules.onFailure();
        check(history.id().value().equals(each.seen().job()), "names another job", each, history);
        check(
            rule != null && each.seen().destination().equals(rule.destination()),
            "the format, headers or routing key differ from the rule",
            each,
            history);
        check(
            !each.is("completed") || successes.remove(each.seen().time()),
            "a success that didn't happen",
            each,
            history);
      }
    }
  }

  private void checkSuccesses(JobHistory history, List<SentNotification> all) {
    if (history.spec().notifications().onSuccess() != null) {
      checkEach(
          expected(history).successes,
          all.stream().filter(each -> each.mayReport(history, false)).toList(),
          "a success is lost");
    }
  }

  private void checkFailures(JobHistory history, List<SentNotification> all) {
    Expected job = expected(history);
    if (history.spec().notifications().onFailure() == null || job.failures.isEmpty()) {
      return;
    }
    List<SentNotification> sent =
        all.stream().filter(each -> each.mayReport(history, true)).toList();
    checkEach(job.failures, sent, "a failure is lost");
    long last = job.failures.getLast().position().index();
    check(
        !job.isFailed || sent.stream().anyMatch(each -> each.isAcceptedSince(last)),
        "a rejected failure isn't repeated",
        sent,
        history);
  }

  /// Checks that each outcome has a notification to itself, or is within the range of a digest.
  private void checkEach(List<LoggedCommand> outcomes, List<SentNotification> sent, String what) {
    Set<SentNotification> used = new HashSet<>();
    for (LoggedCommand outcome : outcomes) {
      long index = outcome.position().index();
      check(
          sent.stream()
              .anyMatch(each ->
                  each.isQueuedBetween(index, index) && (each.is("digest") || used.add(each))),
          what,
          outcome,
          sent);
    }
  }
}
