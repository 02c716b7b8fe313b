package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.Dependency;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.notification.OpenState;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.policy.Upstream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the jobs that exceed `overdue_after` while they wait for predecessors, during one check.
///
/// They have no slot entry, and a recurring one has no run either until a direct predecessor has
/// ended. So this follows the edges from each open execution of a recurring job, and an idle graph
/// costs nothing. One-time jobs always have a run, by which the store finds them.
final class DependentCheck {
  /// The jobs that one call reads, before the dispatcher continues with its other work.
  private static final int PAGE = 50;

  /// Namespaces share this limit under the rule of [FairShare].
  private static final int MAX_RECURRING_JOBS = 40_000;

  /// The edges of `job` that remain to be followed, in the run of an open execution.
  private record Edges(long job, long after, OpenExecution late) {}

  private record Run(long job, Instant due) {}

  private final JobStore.Reader reader;
  private final Deadlines deadlines;
  private final Deque<Edges> edges = new ArrayDeque<>();
  private final Deque<Long> withRuns = new ArrayDeque<>();
  private final Set<Run> visited = new HashSet<>();
  private final Map<NamespaceName, Integer> counts = new HashMap<>();
  private long examined;

  DependentCheck(JobStore.Reader reader, Deadlines deadlines) {
    this.reader = reader;
    this.deadlines = deadlines;
  }

  /// Adds the dependents that wait for the oldest scheduled or triggered execution of a recurring
  /// job.
  void add(OpenExecution open) {
    SlotEntry entry = open.entry();
    if (!entry.cause().origin().isRedeliveryOrBackfill()
        && !reader.dependencies().dependents(entry.job(), 0, 1).isEmpty()
        && !reader.hasOpenExecutionBefore(entry.job(), entry.due())) {
      edges.push(new Edges(entry.job(), 0, open));
    }
  }

  /// Adds the results of [HealthStore.Reader#dependents].
  void addAll(List<Long> jobs) {
    withRuns.addAll(jobs);
  }

  boolean isDone() {
    return edges.isEmpty() && withRuns.isEmpty();
  }

  long examined() {
    return examined;
  }

  /// Examines a page of the jobs that were added, and returns at most one finding for each.
  List<IncidentCommand.Finding> proceed(ProgressRules progress) {
    Map<Long, IncidentCommand.Finding> findings = new LinkedHashMap<>();
    for (long end = examined + PAGE; examined < end && !isDone(); examined++) {
      IncidentCommand.Finding found =
          edges.isEmpty() ? withRun(withRuns.remove(), progress) : follow(edges.pop(), progress);
      if (found != null) {
        findings.putIfAbsent(found.job(), found);
      }
    }
    return List.copyOf(findings.values());
  }

  private IncidentCommand.@Nullable Finding follow(Edges rest, ProgressRules progress) {
    List<Dependency> next = reader.dependencies().dependents(rest.job, rest.after, 1);
    NamespaceName namespace = rest.late.job().id().namespace();
    if (next.isEmpty()
        || !FairShare.hasRoom(
            counts.getOrDefault(namespace, 0), visited.size(), MAX_RECURRING_JOBS)) {
      return null;
    }
    long number = next.getFirst().job();
    Instant due = rest.late.entry().due();
    edges.push(new Edges(rest.job, number, rest.late));
    if (!visited.add(new Run(number, due))) {
      return null;
    }
    counts.merge(namespace, 1, Integer::sum);
    Job job = reader.job(number);
    if (job == null
        || !job.spec().schedule().recurring()
        || !isExpectedToRun(job)
        || !Upstream.isAwaited(job, due, reader)) {
      return null;
    }
    edges.push(new Edges(number, 0, rest.late));
    return job.status() == JobStatus.PAUSED ? null : recurring(job, rest.late, progress);
  }

  /// A job that handles failures is usually skipped, so it has no deadline before it is needed.
  private static boolean isExpectedToRun(Job job) {
    return !job.status().isFinal()
        && job.spec().schedule() instanceof Schedule.After after
        && !after.outcome().isFailure();
  }

  private IncidentCommand.@Nullable Finding recurring(
      Job job, OpenExecution late, ProgressRules progress) {
    NotificationRules rules = NotificationRules.of(job, reader);
    Duration limit = rules.overdueAfter();
    if (limit == null || !limit.isPositive()) {
      return null;
    }
    Instant due = late.entry().due();
    boolean isOwn = job.spec().notifications().overdueAfter() != null;
    Instant at =
        OpenExecution.latest(
            OpenExecution.scheduledStart(job, due).plus(limit),
            isOwn ? null : late.inheritedOverdueAt(limit, progress.now()));
    boolean notifies = isOwn || !isReportedBy(late.job(), rules.address(true), limit);
    Stall known = job.healthRecord().stall();
    return deadlines.hasPassedSinceRecovery(at, job)
            && (known == null || (notifies && !known.notifies()))
        ? finding(job, due, at, notifies, progress)
        : null;
  }

  /// Returns whether a destination learns of a delay from the late job. A rule that a whole graph
  /// inherits would otherwise send a notification for each of its jobs.
  private boolean isReportedBy(Job late, @Nullable String address, Duration within) {
    NotificationRules rules = NotificationRules.of(late, reader);
    Duration limit = rules.overdueAfter();
    return limit != null
        && limit.isPositive()
        && limit.compareTo(within) <= 0
        && Objects.equals(rules.address(true), address);
  }

  private IncidentCommand.@Nullable Finding withRun(long number, ProgressRules progress) {
    Job job = reader.job(number);
    if (job == null || !(job.spec().schedule() instanceof Schedule.After after)) {
      return null;
    }
    if (after.recurring()) {
      // The search for due executions leaves out one that waits for its job's delay.
      SlotEntry entry = OpenExecutions.of(reader, number).regular().first();
      if (entry != null) {
        add(new OpenExecution(job, entry, reader));
      }
      return null;
    }
    Duration limit = job.spec().notifications().overdueAfter();
    if (limit == null
        || !isExpectedToRun(job)
        || NotificationRules.of(job, reader).address(true) == null) {
      return null;
    }
    Upstream upstream = new Upstream(reader);
    Instant start = upstream.start(job).plus(after.delay());
    examined += upstream.visited();
    return deadlines.hasPassed(start.plus(limit))
        ? finding(job, start, start.plus(limit), true, progress)
        : null;
  }

  private IncidentCommand.@Nullable Finding finding(
      Job job, Instant due, Instant since, boolean notifies, ProgressRules progress) {
    OpenState state = OpenState.at(job, due, progress);
    return state == null
        ? null
        : new IncidentCommand.Finding(
            job.number(),
            new Stall(
                JobHealth.Reason.OVERDUE, due, OpenState.detail(due, state.activity()), notifies),
            since);
  }
}
