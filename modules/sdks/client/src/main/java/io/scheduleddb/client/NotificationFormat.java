package io.scheduleddb.client;

/** The service that receives a notification, which determines the request's body. */
public enum NotificationFormat {
  /** A CloudEvent in HTTP binary mode, for your own program. This is the default. */
  CLOUDEVENTS,
  /** A message for a Slack incoming webhook. */
  SLACK,
  /** An Adaptive Card for a Microsoft Teams workflow. */
  TEAMS,
  /** A message for a Discord webhook. */
  DISCORD,
  /** A message for a Google Chat webhook. */
  GOOGLE_CHAT,
  /** An event for PagerDuty's Events API v2. It is only for failures, and needs a routing key. */
  PAGERDUTY,
  /** An alert for Prometheus Alertmanager. It is only for failures. */
  ALERTMANAGER
}
