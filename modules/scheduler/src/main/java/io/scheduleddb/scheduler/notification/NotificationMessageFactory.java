package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.ErrorLine;
import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.service.NotificationService.TestEvent;
import io.scheduleddb.api.store.NotificationStore.Waiting;
import io.scheduleddb.scheduler.notification.NotificationMessage.Alert;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Creates the message for an event, a digest or a test.
record NotificationMessageFactory(NotificationOrigin origin) {
  /// How long the alert for a recurring job stays open after the job's next due time, if it isn't
  /// refreshed, for example during a pause.
  private static final Duration RECURRING_ALERT = Duration.ofDays(30);

  /// The lifetime of an alert for a one-time job or a digest, which no recovery notification
  /// resolves.
  private static final Duration SINGLE_ALERT = Duration.ofDays(1);

  private static final Duration TEST_ALERT = Duration.ofMinutes(5);

  /// The latest time that RFC 3339 can express.
  private static final Instant LATEST = Instant.parse("9999-12-31T00:00:00Z");

  /// @param output the last lines of the attempt's log, or none
  NotificationMessage of(
      Notification notification,
      Job job,
      @Nullable Execution execution,
      @Nullable OpenState open,
      String summary,
      List<String> output,
      Instant now) {
    String text =
        output.isEmpty()
            ? summary
            : summary + ". Last output: " + ErrorLine.of(String.join("\n", output));
    NamespaceName namespace = job.id().namespace();
    boolean isBacklog = notification.kind() == Notification.Kind.BACKLOG;
    boolean isDropped = notification.kind() == Notification.Kind.DROPPED;
    String event = isBacklog ? "digest" : notification.kind().text();
    Outcome outcome = notification.outcome();
    String link = origin.link(namespace, page(notification, job, execution));
    JsonText details =
        new JsonText()
            .with("text", text)
            .with("event", event)
            .with("job_id", job.id().name())
            .with("namespace", namespace.isDefault() ? null : namespace.value())
            .with("name", job.spec().name())
            .with("scheduled_at", notification.place().due())
            .with("outcome", outcome == null ? null : outcome.text())
            .with("state", open == null ? null : open.progress().state())
            .with("waiting_for", open == null ? null : open.waitingFor())
            .with(
                isBacklog ? "count" : "consecutive_failures",
                notification.failures() == 0 || isDropped ? null : notification.failures());
    addExecution(execution, details);
    details
        .with("next_due", job.status() == JobStatus.PAUSED ? null : job.nextDue())
        .with("output", output.isEmpty() ? null : String.join("\n", output))
        .with(
            "handler",
            job.spec().target() instanceof Target.Worker worker ? worker.handler() : null)
        .with("queue", queue(job.spec().placement()))
        .with("labels", job.spec().labels().isEmpty() ? null : JsonText.of(job.spec().labels()))
        .with("from", isBacklog ? notification.place().due() : null)
        .with("link", link);
    Instant expiresAt = notification.kind().endsTrouble() ? null : expiry(job, now);
    Alert alert =
        isDropped
            ? new Alert(Alert.Kind.MISSED, job.id().value(), now.plus(SINGLE_ALERT))
            : new Alert(Alert.Kind.JOB, job.id().value(), expiresAt);
    return new NotificationMessage(
        notification.jobName(),
        event,
        namespace,
        job.id(),
        notification.at(),
        text,
        details,
        link,
        alert);
  }

  /// Creates the message that resolves the alert of a job that may no longer exist.
  NotificationMessage closed(Notification notification, JobId job, String text) {
    return new NotificationMessage(
        notification.jobName(),
        notification.kind().text(),
        job.namespace(),
        job,
        notification.at(),
        text,
        new JsonText(),
        null,
        new Alert(Alert.Kind.JOB, job.value(), null));
  }

  /// Returns the page of an unsuccessful execution, and otherwise that of the job, because
  /// successes may be purged early.
  private static String page(Notification notification, Job job, @Nullable Execution execution) {
    return execution == null || notification.outcome() == Outcome.COMPLETED
        ? "jobs/" + job.id().name()
        : "executions/" + job.id().name() + "/" + JsonText.MILLIS.format(execution.due());
  }

  private static void addExecution(@Nullable Execution execution, JsonText details) {
    if (execution == null) {
      return;
    }
    details.with("reason", execution.reason());
    if (!execution.attempts().isEmpty()) {
      Attempt last = execution.attempts().getLast();
      int status = last.result().httpStatus();
      details
          .with("attempts", last.number())
          .with("worker", last.worker())
          .with("http_status", status == 0 ? null : status)
          .with("error", last.result().errorMessage());
    }
  }

  private static @Nullable String queue(QueuePlacement placement) {
    return placement.isNamed() ? NamespaceName.local(placement.name()) : null;
  }

  private static Instant expiry(Job job, Instant now) {
    if (!job.spec().schedule().recurring()) {
      return now.plus(SINGLE_ALERT);
    }
    Instant next = job.nextDue();
    Instant end = (next == null || next.isBefore(now) ? now : next).plus(RECURRING_ALERT);
    return end.isAfter(LATEST) ? LATEST : end;
  }

  NotificationMessage digest(Notification first, Waiting all, String text, Instant now) {
    NamespaceName namespace = all.last().namespace();
    String link = origin.link(namespace, all.last().isAboutFailures() ? "failures" : "jobs");
    JsonText details =
        new JsonText()
            .with("text", text)
            .with("event", "digest")
            .with("count", all.count())
            .with("from", first.at())
            .with("link", link);
    Alert alert = new Alert(Alert.Kind.DIGEST, namespace.value(), now.plus(SINGLE_ALERT));
    return new NotificationMessage(
        first.jobName(), "digest", namespace, null, first.at(), text, details, link, alert);
  }

  /// Creates a test message. It has an event name of its own, so that no program mistakes it for a
  /// real failure.
  NotificationMessage test(String id, NamespaceName namespace, TestEvent event, Instant now) {
    String text =
        switch (event) {
          case FAILED -> "This is a test of the failure notifications from Scheduled-DB";
          case RECOVERED -> "This is a test of the recovery notifications from Scheduled-DB";
          case COMPLETED -> "This is a test of the success notifications from Scheduled-DB";
        };
    String link = origin.link(namespace, "jobs");
    JsonText details =
        new JsonText()
            .with("text", text)
            .with("event", "test")
            .with("namespace", namespace.isDefault() ? null : namespace.value())
            .with("link", link);
    Instant expiresAt = event == TestEvent.FAILED ? now.plus(TEST_ALERT) : null;
    Alert alert = new Alert(Alert.Kind.TEST, namespace.value(), expiresAt);
    return new NotificationMessage(id, "test", namespace, null, now, text, details, link, alert);
  }
}
