package io.scheduleddb.api.job;

import java.util.Locale;

/// The request format of a notification. The names are stored, so they must never change.
public enum NotificationFormat {
  CLOUDEVENTS,
  SLACK,
  TEAMS,
  DISCORD,
  GOOGLE_CHAT,
  PAGERDUTY,
  ALERTMANAGER;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Returns whether this format opens an alert when a job fails and resolves it when the job
  /// recovers.
  public boolean opensAlerts() {
    return this == PAGERDUTY || this == ALERTMANAGER;
  }
}
