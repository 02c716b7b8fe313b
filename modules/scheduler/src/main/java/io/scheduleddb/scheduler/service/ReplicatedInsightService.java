package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.dependency.JobGraph;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.scheduler.config.Simulator;
import io.scheduleddb.scheduler.explain.Explainer;
import io.scheduleddb.scheduler.explain.GraphReader;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Serves explanations, simulations and time zone impact reports.
public record ReplicatedInsightService(
    CommandClient commandClient,
    Explainer explainer,
    Capacity capacity,
    @Nullable Simulator simulator,
    ZoneRescheduler zones,
    InstantSource clock)
    implements InsightService {

  @Override
  public Explanation explain(JobId id, Instant at, Consistency consistency) {
    commandClient.catchUp(consistency);
    Job job = commandClient.job(id);
    return explainer.explain(job, at, clock.instant());
  }

  @Override
  public JobGraph graph(
      JobId id, @Nullable Instant due, Predicate<JobSpec> visible, Consistency consistency) {
    commandClient.catchUp(consistency);
    return new GraphReader(commandClient.reader(), visible, clock.instant())
        .read(commandClient.job(id), due);
  }

  @Override
  public JobSimulation simulate(JobDraft draft, JobSimulation.Script script) {
    String shortage = capacity.shortage();
    if (shortage != null) {
      throw new ProblemException(Problem.Kind.CAPACITY, shortage);
    }
    if (simulator == null) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, "this node doesn't support simulations");
    }
    return simulator.play(draft, script);
  }

  @Override
  public ZoneImpact zoneImpact(long after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    return zones.findAffected(after, limit);
  }

  @Override
  public ZoneImpact applyZones(long after, int limit) {
    commandClient.catchUp(Consistency.LINEARIZABLE);
    return zones.apply(after, limit);
  }
}
