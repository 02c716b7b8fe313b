package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.delivery.PendingRetry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.NodeServices;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Pauses the jobs of one request, and warns if their retries continue. Thread-safe.
final class JobPauser {

  private final NodeServices node;
  private final boolean holdsRetries;
  private volatile boolean hasPendingRetry;

  JobPauser(NodeServices node, boolean holdsRetries) {
    this.node = node;
    this.holdsRetries = holdsRetries;
  }

  Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      @Nullable String reason,
      Precondition expected) {
    Job job = node.pauses().pause(id, until, misfire, holdsRetries, reason, expected);
    review(job);
    return job;
  }

  /// Notes whether the request leaves a retry of this job free to start.
  void review(Job job) {
    PendingRetry retry = holdsRetries ? null : node.scheduling().pendingRetry(job);
    if (retry != null && !retry.isHeld()) {
      hasPendingRetry = true;
    }
  }

  List<String> warnings() {
    return hasPendingRetry
        ? List.of(
            "a retry is pending, and retries continue during this pause; to hold them, repeat the pause with hold_retries: true")
        : List.of();
  }
}
