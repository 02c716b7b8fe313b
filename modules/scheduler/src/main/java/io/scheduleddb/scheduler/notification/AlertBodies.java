package io.scheduleddb.scheduler.notification;

import io.scheduleddb.api.JsonText;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.scheduler.notification.NotificationMessage.Alert;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/// Builds the request bodies for alerting services. All notifications about one job address the
/// same alert, so a repeated failure updates it and the recovery resolves it.
final class AlertBodies {
  /// PagerDuty's limit for the summary.
  private static final int MAX_SUMMARY_BYTES = 1_024;

  /// How far a recovery is backdated. If an alert's new end is still in Alertmanager's future, it
  /// keeps the later, old end, so a node whose clock is ahead would never resolve the alert.
  private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

  private AlertBodies() {}

  /// Builds an event of the Events API v2, without its routing key. The longest `dedup_key` has 236
  /// characters, and PagerDuty allows 255.
  static JsonText pagerDuty(NotificationMessage message, NotificationOrigin origin) {
    Alert alert = message.alert();
    String kind = alert.kind().name().toLowerCase(Locale.ROOT);
    JsonText event =
        new JsonText()
            .with("event_action", alert.isResolved() ? "resolve" : "trigger")
            .with("dedup_key", origin.cluster() + ":" + kind + ":" + alert.key());
    if (alert.isResolved()) {
      return event;
    }
    JobId job = message.job();
    JsonText payload =
        new JsonText()
            .with("summary", BoundedText.of(message.summary(), MAX_SUMMARY_BYTES))
            .with("source", origin.source())
            .with(
                "severity",
                switch (alert.kind()) {
                  case TEST -> "info";
                  case MISSED -> "warning";
                  case JOB, DIGEST -> "error";
                })
            .with("timestamp", message.at())
            .with("component", job == null ? null : job.name())
            .with("group", message.namespace().value())
            .with("class", message.event())
            .with("custom_details", message.details());
    event.with("payload", payload).with("client", "Scheduled-DB");
    if (message.link() != null) {
      JsonText link =
          new JsonText().with("href", message.link()).with("text", "Open the dashboard");
      event.withArray("links", List.of(link));
    }
    return event;
  }

  /// Builds the list of alerts for `POST /api/v2/alerts`. The labels identify the alert. Without
  /// `endsAt`, Alertmanager would resolve it after a few minutes.
  static String alertmanager(NotificationMessage message, NotificationOrigin origin) {
    Alert alert = message.alert();
    JobId job = message.job();
    JsonText labels =
        new JsonText()
            .with("alertname", alertName(alert.kind()))
            .with("severity", alert.kind() == Alert.Kind.TEST ? "info" : "warning")
            .with("cluster_id", origin.cluster())
            .with("job_namespace", message.namespace().value())
            .with("job_id", job == null ? null : job.name());
    JsonText annotations =
        new JsonText()
            .with("summary", BoundedText.of(message.summary(), MAX_SUMMARY_BYTES))
            .with("event", message.event());
    JsonText body =
        new JsonText()
            .with("labels", labels)
            .with("annotations", annotations)
            .with("startsAt", alert.isResolved() ? null : message.at())
            .with(
                "endsAt",
                alert.isResolved() ? message.at().minus(CLOCK_TOLERANCE) : alert.expiresAt())
            .with("generatorURL", message.link());
    return "[" + body + "]";
  }

  private static String alertName(Alert.Kind kind) {
    return switch (kind) {
      case JOB -> "ScheduledDbJobFailed";
      case MISSED -> "ScheduledDbJobMissed";
      case DIGEST -> "ScheduledDbManyJobsFailed";
      case TEST -> "ScheduledDbTestNotification";
    };
  }
}
