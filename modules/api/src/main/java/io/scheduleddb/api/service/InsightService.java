package io.scheduleddb.api.service;

import io.scheduleddb.api.dependency.JobGraph;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Port for explaining and simulating the behavior of jobs. Blocks and reports errors like
/// [JobService].
public interface InsightService {

  /// Explains why a job did, didn't, will or won't run at a given time.
  Explanation explain(JobId id, Instant at, Consistency consistency);

  /// Returns the jobs that are connected to a job by dependencies.
  ///
  /// @param due the scheduled time of the run to describe, or null for the newest run
  /// @param visible the jobs that may be included
  JobGraph graph(
      JobId id, @Nullable Instant due, Predicate<JobSpec> visible, Consistency consistency);

  /// Simulates a job, using the same code that runs real jobs.
  JobSimulation simulate(JobDraft draft, JobSimulation.Script script);

  /// Finds the jobs whose stored next scheduled time would change if it were recomputed with this
  /// node's time zone data.
  ///
  /// @param after the job number after which to continue; 0 to start with the first job
  /// @param limit the maximum number of jobs; a page can have fewer even if more follow
  ZoneImpact zoneImpact(long after, int limit, Consistency consistency);

  /// Like [#zoneImpact], but also reschedules those jobs. A job that is about to start is left
  /// unchanged.
  ZoneImpact applyZones(long after, int limit);
}
