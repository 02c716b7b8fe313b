package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.GraphNode;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.service.Explanation.Verdict;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.ObstacleRules;
import io.scheduleddb.scheduler.policy.ObstacleText;
import io.scheduleddb.scheduler.policy.UnknownZones;
import java.time.Instant;
import java.util.List;

/// Explains what a dependent job is waiting for.
record DependencyExplainer(JobStore.Reader reader) {

  /// Returns whether an execution was skipped because of the job's predecessors.
  boolean wasSkipped(Job job, Instant at) {
    DependentRun run = reader.dependencies().run(job.number(), DependentRun.of(job, at));
    return run != null && run.state() == DependentRun.State.SKIPPED && at.equals(run.skippedAt());
  }

  /// Explains an instant at which a dependent job has neither an entry nor an outcome.
  Verdict withoutRecord(Job job, Instant at, Instant now, DueTimes dueTimes, List<Reason> reasons) {
    Instant due = DependentRun.of(job, at);
    DependentRun run = reader.dependencies().run(job.number(), due);
    boolean waits = run != null && run.state() == DependentRun.State.WAITING;
    if (waits || (job.status() != JobStatus.CANCELLED && isAhead(job, at, now, dueTimes))) {
      List<String> names = ObstacleRules.predecessors(job, due, reader).names();
      if (!names.isEmpty()) {
        reasons.add(waiting("it", names));
      }
      if (job.status() == JobStatus.PAUSED) {
        reasons.add(Reason.of(Code.PAUSED, "the job is paused").with("reason", job.reason()));
      }
      return job.spec().schedule().recurring() && at.isAfter(now) ? Verdict.WILL_RUN : Verdict.OPEN;
    }
    reasons.add(
        Reason.of(
            Code.SCHEDULE,
            "the job runs after " + ObstacleText.names(job.spec().schedule().predecessors())));
    reader.dependencies().openRuns(job.number(), 1).stream()
        .filter(open -> open.state() == DependentRun.State.WAITING)
        .forEach(open ->
            reasons.add(
                waiting(
                        "its execution for " + open.due(),
                        ObstacleRules.predecessors(job, open.due(), reader).names())
                    .with("scheduled_at", open.due())));
    return Verdict.NOT_DUE;
  }

  /// Returns whether a run of a recurring graph is still to come, or hasn't reached the job yet.
  private boolean isAhead(Job job, Instant at, Instant now, DueTimes dueTimes) {
    GraphNode node = reader.dependencies().node(job.number());
    Job root = node == null || !node.recurring() ? null : reader.job(node.root());
    if (root == null) {
      return false;
    }
    if (at.isAfter(now)
        && !root.status().isFinal()
        && Boolean.TRUE.equals(UnknownZones.known(() -> dueTimes.isDue(root.spec(), at)))) {
      return true;
    }
    return reader.openExecutions().entry(root.number(), at) != null
        || reader.dependencies().firstRun(root.number(), at, DependentRun.State.UNBLOCKED) != null;
  }

  private static Reason waiting(String subject, List<String> names) {
    return Reason.of(Code.DEPENDENCY, subject + " is waiting for " + ObstacleText.names(names))
        .with("waiting_for", String.join(",", names));
  }
}
