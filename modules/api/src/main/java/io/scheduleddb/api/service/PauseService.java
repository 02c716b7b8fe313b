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
  ///   overrides it; null for the default of [#resume]
  /// @param holdsRetries whether the retries of its open executions wait for the resume too
  Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      boolean holdsRetries,
      @Nullable String reason,
      Precondition expected);

  /// Pauses a job without holding its retries.
  default Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      @Nullable String reason,
      Precondition expected) {
    return pause(id, until, misfire, false, reason, expected);
  }

  /// Resumes a paused job.
  ///
  /// @param misfire the policy for scheduled times during the pause; null for the pause's policy.
  ///   If the pause has no policy either, a recurring job records those times as missed, and a
  ///   one-time job is delivered.
  Job resume(JobId id, @Nullable Misfire misfire, @Nullable String reason, Precondition expected);

  /// What a pause would do to a job's open executions.
  ///
  /// @param skipped the number of waiting executions that it would end
  /// @param defersNext whether the next execution would be left to the policy of the pause
  record Preview(int skipped, boolean defersNext) {}

  /// Throws the refusal that [#pause] would get for a job that the caller may read.
  Preview previewPause(Job job);

  /// Throws the refusal that [#resume] would get for a job that the caller may read.
  void previewResume(Job job);

  /// Returns the scheduled times of a job's first 1,000 open executions. Reads the local store.
  List<Instant> openTimes(Job job);

  /// Returns how many waiting executions a pause has ended.
  ///
  /// @param wereOpen the result of [#openTimes] before the pause
  int endedTimes(Job job, List<Instant> wereOpen);

  /// Returns how many scheduled times within a pause its policy drops, up to `limit`. That is 0
  /// while the pause has no end.
  ///
  /// @param job the result of [#pause] or [#resume]
  int droppedTimes(Job job, int limit);
}
