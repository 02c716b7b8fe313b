package io.scheduleddb.spring;

import io.scheduleddb.client.JobContext;
import java.util.Locale;

/** How a handler ended, as meters and observations report it. */
enum HandlerOutcome {
  COMPLETED,
  FAILED,
  STOPPED,
  SUSPENDED;

  static HandlerOutcome of(JobContext job, boolean hasReturned) {
    if (job.isSuspended()) {
      return SUSPENDED;
    }
    if (hasReturned) {
      return COMPLETED;
    }
    return job.stopReason().isPresent() ? STOPPED : FAILED;
  }

  String tag() {
    return name().toLowerCase(Locale.ROOT);
  }
}
