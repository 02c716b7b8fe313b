package io.scheduleddb.web.binding;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.PauseService;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [PauseService] for a key that is restricted to some jobs or must not see their headers.
record BoundPauseService(BoundJobs jobs, PauseService all) implements PauseService {
  @Override
  public Job pause(
      JobId id,
      @Nullable Instant until,
      @Nullable Misfire misfire,
      boolean holdsRetries,
      @Nullable String reason,
      Precondition expected) {
    return jobs.shown(
        all.pause(id, until, misfire, holdsRetries, reason, jobs.require(id, expected)));
  }

  @Override
  public Job resume(
      JobId id, @Nullable Misfire misfire, @Nullable String reason, Precondition expected) {
    return jobs.shown(all.resume(id, misfire, reason, jobs.require(id, expected)));
  }

  @Override
  public void previewPause(Job job) {
    all.previewPause(job);
  }

  @Override
  public void previewResume(Job job) {
    all.previewResume(job);
  }

  @Override
  public List<Instant> openTimes(Job job) {
    return all.openTimes(job);
  }

  @Override
  public int endedTimes(Job job, List<Instant> wereOpen) {
    return all.endedTimes(job, wereOpen);
  }

  @Override
  public Forecast forecast(Job job, Instant at, @Nullable Misfire misfire, int limit) {
    return all.forecast(job, at, misfire, limit);
  }
}
