package io.scheduleddb.web.binding;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.ZoneImpact;
import java.time.Instant;

/// An [InsightService] for a key that is restricted to some jobs.
record BoundInsightService(BoundJobs jobs, InsightService all) implements InsightService {
  @Override
  public Explanation explain(JobId id, Instant at, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    return all.explain(id, at, consistency);
  }

  /// A simulation stores nothing, so the key doesn't have to cover the job.
  @Override
  public JobSimulation simulate(JobDraft draft, JobSimulation.Script script) {
    return all.simulate(draft, script);
  }

  @Override
  public ZoneImpact zoneImpact(long after, int limit, Consistency consistency) {
    throw BoundJobs.forbidden("it covers only some jobs, but this request applies to all jobs");
  }

  @Override
  public ZoneImpact applyZones(long after, int limit) {
    throw BoundJobs.forbidden("it covers only some jobs, but this request applies to all jobs");
  }
}
