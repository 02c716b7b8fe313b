package io.scheduleddb.api.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import java.util.function.Consumer;

/// A job that matched the filter of a bulk action. Seconds can pass before the action reaches the
/// job. By then the job may no longer match, or another job may have the same ID.
///
/// @param number the job's [Job#number]
/// @param revision the revision at which the job matched `filter`
public record SelectedJob(JobId id, long number, long revision, JobFilter filter) {
  /// The maximum number of revision conflicts. After that, the action runs without a revision check
  /// and relies on the last check of the filter. Without this limit, a busy recurring job could
  /// conflict forever, because each of its executions changes its revision.
  private static final int MAX_CONFLICTS = 3;

  public static SelectedJob of(Job job, JobFilter filter) {
    return new SelectedJob(job.id(), job.number(), job.revision(), filter);
  }

  /// Runs `action` with a precondition that holds only for this job, and only as long as the job
  /// matches the filter.
  ///
  /// @throws ProblemException if the job was deleted or no longer matches, or if `action` throws it
  public void change(JobService jobs, Consumer<Precondition> action) {
    long matched = revision;
    for (int conflicts = 0; conflicts < MAX_CONFLICTS; conflicts++) {
      try {
        action.accept(new Precondition.SameJob(number, new Precondition.Revision(matched)));
        return;
      } catch (ProblemException refusal) {
        if (refusal.problem().kind() != Problem.Kind.PRECONDITION_FAILED) {
          throw refusal;
        }
      }
      matched = stillMatching(jobs).revision();
    }
    action.accept(new Precondition.SameJob(number, Precondition.none()));
  }

  private Job stillMatching(JobService jobs) {
    Job job = jobs.job(id, Consistency.LINEARIZABLE);
    Problem deleted = new Precondition.SameJob(number, Precondition.none()).violation(id, job);
    if (deleted != null) {
      throw new ProblemException(deleted);
    }
    // During a call, reading the job returns `IN_PROGRESS`, but job lists still show `PENDING`, so
    // accept either.
    boolean calling = job.status() == JobStatus.IN_PROGRESS;
    if (!filter.shows(job) && !(calling && filter.shows(job.as(JobStatus.PENDING)))) {
      throw new ProblemException(
          Problem.Kind.CONFLICT, "job \"" + id + "\" has changed and no longer matches the filter");
    }
    return job;
  }
}
