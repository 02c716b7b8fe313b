package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.BulkRedeliveryRules;
import io.scheduleddb.scheduler.policy.ParentRules;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import io.scheduleddb.scheduler.step.HolderLink;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Chooses the finished executions that one bulk redelivery takes. It lasts for one request.
final class RedeliverySelection {
  private final JobStore.Reader reader;
  private final CommandChecks checks;

  private final Set<Long> oneTimeJobs = new HashSet<>();
  private final Map<String, Long> keyHolders = new HashMap<>();
  private int superseded;
  private int paused;

  RedeliverySelection(JobStore.Reader reader, CommandChecks checks) {
    this.reader = reader;
    this.checks = checks;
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
    if (job == null || !isCandidate(job, execution)) {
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

  /// Returns whether an execution can run again. A completed parent needn't be able to, because a
  /// request can redeliver only its failed children.
  private boolean isCandidate(Job job, Execution execution) {
    if (execution.outcome() != Outcome.COMPLETED
        || !StepRecords.hasFailedChildren(reader.notes(), job.number(), execution.due())) {
      return checks.canRedeliverInBulk(job, execution.due());
    }
    Uniqueness unique = job.spec().policies().unique();
    Job holder = unique == null ? null : checks.uniqueHolder(job.id().namespace(), unique.key());
    return job.status() != JobStatus.CANCELLED
        && (holder == null || holder.number() == job.number());
  }

  /// Of several finished jobs with one key, the first that is redelivered takes it. A child that
  /// has followed another job leaves it to that one.
  private boolean takesUniqueKey(Job job) {
    Uniqueness unique = job.spec().policies().unique();
    return unique == null
        || HolderLink.of(reader.notes(), job) != null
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
