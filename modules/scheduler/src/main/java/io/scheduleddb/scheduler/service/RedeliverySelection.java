package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.BulkRedeliveryRules;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.statemachine.ConflictForecast;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Chooses the finished executions that one bulk redelivery takes. It lasts for one request.
final class RedeliverySelection {
  private final JobStore.Reader reader;
  private final Instant now;
  private final Set<Long> oneTimeJobs = new HashSet<>();
  private final Map<String, Long> keyHolders = new HashMap<>();
  private int superseded;
  private int paused;

  RedeliverySelection(JobStore.Reader reader, Instant now) {
    this.reader = reader;
    this.now = now;
  }

  /// Returns whether a bulk redelivery considers a job that matches its filter. An old notification
  /// could reopen an alert that nothing resolves, so the filter must ask for it.
  static boolean covers(HistoryEntry.Filter filter, JobId job) {
    return !job.isNotification()
        || filter.jobs().contains(job)
        || Notification.areSelectedBy(filter.labels());
  }

  /// Returns whether an execution is taken. Executions must be offered newest first.
  boolean offer(long number, Execution execution) {
    Job job = reader.job(number);
    ConflictForecast forecast = new ConflictForecast(reader, now);
    if (job == null
        || job.status() == JobStatus.CANCELLED
        || execution.due().isAfter(now)
        || !forecast.canRedeliverInBulk(job, execution)) {
      return false;
    }
    if (isSuperseded(job, execution)
        || (!job.spec().schedule().recurring() && !oneTimeJobs.add(number))) {
      superseded++;
      return false;
    }
    if (!takesUniqueKey(job)) {
      return false;
    }
    if (job.status() == JobStatus.PAUSED) {
      paused++;
    }
    return true;
  }

  /// Of several finished jobs with one key, the first that is redelivered takes it.
  private boolean takesUniqueKey(Job job) {
    Uniqueness unique = job.spec().policies().unique();
    return unique == null
        || keyHolders.computeIfAbsent(job.id().namespace() + "/" + unique.key(), _ -> job.number())
            == job.number();
  }

  private boolean isSuperseded(Job job, Execution execution) {
    return ParentRules.isReplaced(job, execution.due(), reader.notes())
        || BulkRedeliveryRules.isSuperseded(
            job,
            execution.outcome(),
            () -> reader.entries(job.number()),
            () -> reader.hasCompletedSince(job.number(), execution.due()));
  }

  /// Returns how many were left out because another execution does their work.
  int superseded() {
    return superseded;
  }

  /// Returns how many of those taken belong to paused jobs.
  int paused() {
    return paused;
  }
}
