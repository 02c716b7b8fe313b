package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.Overdraft;
import java.util.Map;

/// Refuses new jobs at the limits of the cluster, and explains how to make room.
public record JobCapacity(
    SchedulerOptions options, Capacity capacity, JobStore.Reader reader, Replicator replicator) {

  /// Throws unless the cluster has room for `more` jobs.
  void check(int more) {
    String shortage = capacity.shortage();
    if (shortage != null) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    checkJobLimit(more, Overdraft.NONE);
  }

  /// Like [#check], for children, which may use the headroom.
  void checkChildren(int more) {
    String shortage = capacity.shortage();
    if (shortage != null && more > 0 && capacity.headroom().isSpent()) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    checkJobLimit(more, Overdraft.CHILDREN);
  }

  private void checkJobLimit(int more, Overdraft overdraft) {
    Map<JobStatus, Long> counts = reader.counts();
    long jobs = 0;
    for (long count : counts.values()) {
      jobs += count;
    }
    if (jobs + more > overdraft.jobs(options.jobLimit())) {
      requestRoom(more, counts);
      throw new ProblemException(
          Problem.Kind.CAPACITY,
          "limit: %d jobs, current: %d; %s"
              .formatted(options.jobLimit(), jobs, advice(counts, jobs)));
    }
  }

  /// Reports to the leader a request that needs more than the tenth that it keeps free anyway.
  private void requestRoom(int more, Map<JobStatus, Long> counts) {
    if (more > Math.ceilDiv(options.jobLimit(), 10)
        && counts.getOrDefault(JobStatus.COMPLETED, 0L)
                + counts.getOrDefault(JobStatus.CANCELLED, 0L)
            > 0) {
      // If this is lost, the client's retry sends it again.
      var _ = replicator.submit(new HistoryCommand.RequestRoom(more));
    }
  }

  private String advice(Map<JobStatus, Long> counts, long jobs) {
    long completed = counts.getOrDefault(JobStatus.COMPLETED, 0L);
    long cancelled = counts.getOrDefault(JobStatus.CANCELLED, 0L);
    long failed =
        counts.getOrDefault(JobStatus.FAILED, 0L) + counts.getOrDefault(JobStatus.TIMEOUT, 0L);
    EarlyPurge.Scope scope = options.earlyPurge().scope(reader);
    String advice = "delete jobs or raise QUEUE_JOB_LIMIT";
    if (completed > 0 && scope == EarlyPurge.Scope.NOTHING) {
      advice = "set EARLY_HISTORY_PURGE=on or keep_completed, " + advice;
    } else if (cancelled > 0 && scope != EarlyPurge.Scope.ALL) {
      advice = "set EARLY_HISTORY_PURGE=all, " + advice;
    } else if (completed > 0) {
      advice += ", or retry when completed one-time jobs are a minute old";
    }
    return "%d are unfinished, %d completed, %d cancelled and %d failed; %s"
        .formatted(jobs - completed - cancelled - failed, completed, cancelled, failed, advice);
  }
}
