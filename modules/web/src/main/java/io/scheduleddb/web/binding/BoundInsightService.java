package io.scheduleddb.web.binding;

import io.scheduleddb.api.dependency.JobGraph;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.ZoneImpact;
import java.time.Instant;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// An [InsightService] for a key that is restricted to some jobs or must not see credentials.
record BoundInsightService(BoundJobs jobs, InsightService all) implements InsightService {
  @Override
  public Explanation explain(JobId id, Instant at, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    Explanation full = all.explain(id, at, consistency);
    return new Explanation(
        jobs.shown(full.job()),
        full.at(),
        full.verdict(),
        full.due(),
        full.reasons().stream().filter(reason -> isVisible(reason, id)).toList(),
        full.execution() == null ? null : jobs.shown(id, full.execution()),
        full.before(),
        full.after());
  }

  private boolean isVisible(Explanation.Reason reason, JobId explained) {
    Object holder = reason.parameters().get(Explanation.Reason.KEY_HOLDER);
    return holder == null
        || jobs.covers(new JobId(explained.namespace().qualify(holder.toString())));
  }

  @Override
  public JobGraph graph(
      JobId id, @Nullable Instant due, Predicate<JobSpec> visible, Consistency consistency) {
    var _ = jobs.job(id, consistency);
    return all.graph(id, due, visible.and(jobs.binding()::covers), consistency);
  }

  /// A simulation stores nothing, so the key has to cover only the job's predecessors.
  @Override
  public JobSimulation simulate(JobDraft draft, JobSimulation.Script script) {
    jobs.requirePredecessors(draft, Set.of(), Set.of());
    return all.simulate(draft, script);
  }

  @Override
  public ZoneImpact zoneImpact(long after, int limit, Consistency consistency) {
    jobs.requireAll();
    return all.zoneImpact(after, limit, consistency);
  }

  @Override
  public ZoneImpact applyZones(long after, int limit) {
    jobs.requireAll();
    return all.applyZones(after, limit);
  }
}
