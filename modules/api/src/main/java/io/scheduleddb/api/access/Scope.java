package io.scheduleddb.api.access;

import java.util.Locale;

/// A permission of an API key. Scopes are independent, except that `ADMIN` implies all others.
public enum Scope {
  /// Read jobs, queues and calendars.
  READ,
  /// Create, update, pause and delete jobs, queues and calendars.
  WRITE,
  /// Run jobs outside their schedule: trigger, redeliver and backfill.
  TRIGGER,
  /// Lease the executions of worker jobs.
  WORK,
  /// Everything, including keys, backups and cluster membership.
  ADMIN;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
