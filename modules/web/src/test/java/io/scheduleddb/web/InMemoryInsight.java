package io.scheduleddb.web;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.ZoneImpact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Explains every job as not due, and simulates a job that is due immediately.
public record InMemoryInsight(InMemoryScheduling scheduling, List<JobSimulation.Script> scripts)
    implements InsightService {
  public InMemoryInsight(InMemoryScheduling scheduling) {
    this(scheduling, new ArrayList<>());
  }

  @Override
  public Explanation explain(JobId id, Instant at, Consistency consistency) {
    Job job = scheduling.job(id, consistency);
    Reason reason =
        Reason.of(Code.FIELD, "hour is 3, not 9")
            .with("field", "hour")
            .with("count", 3)
            .with("since", at);
    return new Explanation(
        job,
        at,
        Verdict.NOT_DUE,
        false,
        List.of(reason),
        scheduling.executions.isEmpty() ? null : scheduling.executions.getFirst(),
        null,
        at.plusSeconds(60));
  }

  @Override
  public JobSimulation simulate(JobDraft draft, JobSimulation.Script script) {
    scripts.add(script);
    Instant due = script.from();
    Execution execution = new Execution(due, Outcome.SKIPPED, due, "a reason", List.of());
    return new JobSimulation(
        new Job(
            1,
            scheduling.preview(draft, 1).spec(),
            JobStatus.PAUSED,
            due,
            1,
            due,
            due,
            1,
            "why",
            null),
        List.of(new JobSimulation.Occurrence(execution, List.of(due))),
        script.to(),
        JobSimulation.End.COMPLETE);
  }

  @Override
  public ZoneImpact zoneImpact(long after, int limit, Consistency consistency) {
    return impact(after, limit, null);
  }

  @Override
  public ZoneImpact applyZones(long after, int limit) {
    return impact(after, limit, true);
  }

  /// All jobs are affected.
  private ZoneImpact impact(long after, int limit, @Nullable Boolean moved) {
    ResultPage<Job, Long> page =
        scheduling.jobs(JobFilter.ALL, after, limit, Consistency.LINEARIZABLE);
    List<ZoneImpact.Affected> all = new ArrayList<>();
    page.items()
        .forEachRemaining(job ->
            all.add(
                new ZoneImpact.Affected(
                    job, "2025b", true, InMemoryScheduling.NOW.plusSeconds(3600), moved)));
    return new ZoneImpact(all, all.getLast().job().number(), page.next() != null);
  }
}
