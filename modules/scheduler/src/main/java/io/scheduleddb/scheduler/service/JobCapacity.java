package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.namespace.JobRoom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.Overdraft;
import java.util.Map;
import java.util.Set;

/// Refuses new jobs at the limits of the cluster, and explains how to make room.
public record JobCapacity(
    SchedulerOptions options, Capacity capacity, JobStore.Reader reader, Replicator replicator) {

  /// Throws unless the cluster has room for `more` jobs, or purging may make it. Returns how many
  /// jobs must be purged first. That is at most `more`, so that concurrent requests don't each
  /// purge an earlier excess.
  int check(int more) {
    String shortage = capacity.shortage();
    if (shortage != null) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    JobRoom room = room(more);
    if (!room.fitsAfterPurge(more)) {
      throw refusal();
    }
    return Math.clamp(room.excess(more), 0, more);
  }

  /// Throws unless the cluster has room for `more` children, which may use the headroom and exceed
  /// the limit on jobs.
  void checkChildren(int more) {
    String shortage = capacity.shortage();
    if (shortage != null && more > 0 && capacity.headroom().isSpent()) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    JobRoom room = room(more);
    boolean fits = room.withLimit(Overdraft.CHILDREN.jobs(room.limit())).fits(more);
    if (!room.fits(more) && room.purgeable() > 0) {
      requestRoom(fits ? 0 : more);
    }
    if (!fits) {
      throw refusal();
    }
  }

  /// Asks the leader to make room in the background.
  void requestRoom(int more) {
    // If this is lost, the next request sends it again.
    var _ = replicator.submit(new HistoryCommand.RequestRoom(more));
  }

  /// Returns the refusal at the limit on jobs.
  ProblemException refusal() {
    Map<JobStatus, Long> counts = reader.counts();
    long jobs = JobRoom.of(options.jobLimit(), counts, Set.of()).jobs();
    return new ProblemException(
        Problem.Kind.CAPACITY,
        "limit: %d jobs, current: %d; %s"
            .formatted(options.jobLimit(), jobs, advice(counts, jobs)));
  }

  private JobRoom room(int more) {
    Map<JobStatus, Long> counts = reader.counts();
    JobRoom room = JobRoom.of(options.jobLimit(), counts, Set.of());
    return room.fits(more)
        ? room
        : JobRoom.of(room.limit(), counts, options.earlyPurge().statuses());
  }

  private String advice(Map<JobStatus, Long> counts, long jobs) {
    long completed = counts.getOrDefault(JobStatus.COMPLETED, 0L);
    long cancelled = counts.getOrDefault(JobStatus.CANCELLED, 0L);
    long failed =
        counts.getOrDefault(JobStatus.FAILED, 0L) + counts.getOrDefault(JobStatus.TIMEOUT, 0L);
    boolean purges = options.earlyPurge().isEnabled();
    String advice = "delete jobs or raise QUEUE_JOB_LIMIT";
    if (completed > 0 && !purges) {
      advice = "set EARLY_HISTORY_PURGE=on or keep_completed, " + advice;
    } else if (cancelled > 0 && !purges) {
      advice = "set EARLY_HISTORY_PURGE=on, " + advice;
    } else if (completed > 0) {
      advice += ", or retry when completed one-time jobs are a minute old";
    }
    return "%d are unfinished, %d completed, %d cancelled and %d failed; %s"
        .formatted(jobs - completed - cancelled - failed, completed, cancelled, failed, advice);
  }
}
