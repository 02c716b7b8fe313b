package io.scheduleddb.api.service;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Precondition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for pausing and resuming jobs. Blocks and reports errors like [JobService].
public interface PauseService {

  /// Pauses a job, so that no execution starts until it resumes. If it is already paused, updates
  /// the pause.
  ///
  /// @param until when the job resumes automatically; null to wait for a user
  /// @param misfire the policy for scheduled times during the pause, unless the resume request
  ///   overrides it; null for the job's own
  /// @param holdsRetries whether the retries of its open executions wait for the resume too
  Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      boolean holdsRetries,
      @Nullable String reason,
      Precondition expected);

  /// Pauses a job, and holds its retries.
  default Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      @Nullable String reason,
      Precondition expected) {
    return pause(id, until, misfire, true, reason, expected);
  }

  /// Resumes a paused job.
  ///
  /// @param misfire the policy for scheduled times during the pause; null for the pause's policy
  Job resume(JobId id, @Nullable Misfire misfire, @Nullable String reason, Precondition expected);

  /// Throws the refusal that [#pause] would get for a job that the caller may read.
  void previewPause(Job job);

  /// Throws the refusal that [#resume] would get for a job that the caller may read.
  void previewResume(Job job);

  /// How many of the scheduled times that a pause holds will run, and how many are dropped.
  ///
  /// @param running how many run at the resume
  record Forecast(int running, int dropped) {
    public static final Forecast NONE = new Forecast(0, 0);
  }

  /// Returns the scheduled times of a job's first 1,000 open executions. Reads the local store.
  List<Instant> openTimes(Job job);

  /// Returns how many waiting executions a pause has ended.
  ///
  /// @param wereOpen the result of [#openTimes] before the pause
  int endedTimes(Job job, List<Instant> wereOpen);

  /// Predicts a resume of a paused job at `at`, from the local store. Counts up to about `limit`.
  ///
  /// @param misfire as in [#resume]
  Forecast forecast(Job job, Instant at, @Nullable Misfire misfire, int limit);
}
