package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.PauseService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Pauses or resumes the jobs of one request, and counts the scheduled times that then run or are
/// dropped. Thread-safe.
final class JobPauser {
  private static final int MAX_COUNTED_TIMES = 1_000;

  private final NodeServices node;
  private final @Nullable Misfire misfire;
  private final @Nullable String reason;
  private int running;
  private int dropped;
  private boolean isUnknown;

  /// @param misfire the policy of the request, or null
  JobPauser(NodeServices node, @Nullable Misfire misfire, @Nullable String reason) {
    this.node = node;
    this.misfire = misfire;
    this.reason = reason;
  }

  Job pause(JobId id, @Nullable Instant until, boolean holdsRetries, Precondition expected) {
    Job before = JobReplaceEndpoints.find(id, node.scheduling(), Consistency.LOCAL);
    List<Instant> wereOpen = before == null ? List.of() : node.pauses().openTimes(before);
    Job job = node.pauses().pause(id, until, misfire, holdsRetries, reason, expected);
    add(new PauseService.Forecast(0, node.pauses().endedTimes(job, wereOpen)));
    if (until != null) {
      add(forecast(job, until));
    }
    return job;
  }

  /// @param filter the filter that selected the job; null if the request names it
  Job resume(JobId id, @Nullable JobFilter filter, Precondition expected) {
    Job before = JobReplaceEndpoints.find(id, node.scheduling(), Consistency.LINEARIZABLE);
    if (before != null && restarts(before, filter)) {
      return node.scheduling().restart(id, reason, expected);
    }
    PauseService.Forecast forecast =
        before == null ? PauseService.Forecast.NONE : forecast(before, node.clock().instant());
    Job job = node.pauses().resume(id, misfire, reason, expected);
    add(forecast);
    return job;
  }

  /// Throws the refusal that a resume would get, and otherwise counts its times.
  void previewResume(Job job, @Nullable JobFilter filter) {
    if (restarts(job, filter)) {
      node.scheduling().previewRestart(job);
      return;
    }
    node.pauses().previewResume(job);
    add(forecast(job, node.clock().instant()));
  }

  /// Returns whether a resume restarts a cancelled job. A filter that doesn't ask for such jobs is
  /// meant for those that the same filter has paused.
  private static boolean restarts(Job job, @Nullable JobFilter filter) {
    return job.status() == JobStatus.CANCELLED
        && (filter == null || filter.statuses().contains(JobStatus.CANCELLED));
  }

  private PauseService.Forecast forecast(Job job, Instant at) {
    try {
      return job.status() == JobStatus.PAUSED
          ? node.pauses().forecast(job, at, misfire, limit())
          : PauseService.Forecast.NONE;
    } catch (ProblemException e) {
      // The request has used up its time for calculations, which must not fail the change.
      giveUp();
      return PauseService.Forecast.NONE;
    }
  }

  /// Once the total is reached, it only matters whether a job runs or drops any time.
  private synchronized int limit() {
    return Math.max(2, MAX_COUNTED_TIMES + 1 - Math.max(running, dropped));
  }

  private synchronized void add(PauseService.Forecast forecast) {
    running = Math.min(MAX_COUNTED_TIMES, running + forecast.running());
    dropped = Math.min(MAX_COUNTED_TIMES, dropped + forecast.dropped());
  }

  private synchronized void giveUp() {
    isUnknown = true;
  }

  /// Writes the members `catch_up_times` and `dropped_times`, unless they are 0 or unknown.
  synchronized void write(JsonBuffer out) {
    if (running > 0 && !isUnknown) {
      out.name("catch_up_times").number(running);
    }
    if (dropped > 0 && !isUnknown) {
      out.name("dropped_times").number(dropped);
    }
  }

  synchronized List<String> warnings() {
    return isUnknown ? List.of("the scheduled times of the pause could not be counted") : List.of();
  }
}
