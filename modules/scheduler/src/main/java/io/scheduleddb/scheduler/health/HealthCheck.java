package io.scheduleddb.scheduler.health;

import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.log.IncidentCommand;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.notification.IncidentRules;
import io.scheduleddb.scheduler.notification.NotificationRules;
import io.scheduleddb.scheduler.policy.ProgressRules;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One pass over the due executions, their dependents, the unhealthy jobs and the incidents, in
/// pages.
final class HealthCheck {
  private static final int PAGE = 50;

  private final LeaderContext context;
  private final JobStore.Reader reader;
  private final Function<ProgressRules, IdleRules> idleRules;
  private final Deadlines deadlines;
  private final OneTimeCheck oneTime;
  private final DependentCheck dependents;
  private final Instant horizon;
  private final Deque<HealthStore.Section> sections =
      new ArrayDeque<>(List.of(HealthStore.Section.values()));
  private @Nullable SlotEntry lastEntry;

  /// The positions in the other lists, each null at its end.
  private @Nullable Long lastDependent = 0L;

  private @Nullable Long lastUnhealthy = 0L;

  private @Nullable String lastWithIncident = "";
  private long examined;

  /// @param horizon until when deadlines are of interest
  HealthCheck(
      LeaderContext context,
      Function<ProgressRules, IdleRules> idleRules,
      Map<String, Instant> restingQueues,
      Instant now,
      Instant horizon) {
    this.context = context;
    this.reader = context.reader();
    this.idleRules = idleRules;
    this.deadlines = new Deadlines(now);
    this.oneTime = new OneTimeCheck(now, deadlines, restingQueues);
    this.dependents = new DependentCheck(reader, deadlines);
    this.horizon = horizon;
  }

  /// Limits this check to incidents, because work is still catching up until `until`.
  void skipExecutions(Instant until) {
    sections.clear();
    lastDependent = null;
    deadlines.add(until);
  }

  boolean hasLargeBacklog() {
    return oneTime.hasLargeBacklog();
  }

  boolean isDone() {
    return lastWithIncident == null;
  }

  /// Returns how many jobs it has read, apart from those that a queue's rest accounts for.
  long examined() {
    return examined + dependents.examined();
  }

  Instant nextDeadline() {
    return deadlines.next();
  }

  /// Continues until a list has more than a page, and returns the commands for what it has found.
  List<IncidentCommand> proceed(Instant now) {
    List<IncidentCommand> commands = new ArrayList<>();
    ProgressRules progress = new ProgressRules(now, false, true, context.jobLocks(), reader);
    while (!sections.isEmpty() || lastDependent != null || !dependents.isDone()) {
      boolean hasMore =
          dependents.isDone()
              && (sections.isEmpty() ? readDependents() : readExecutions(progress, commands));
      report(dependents.proceed(progress), now, commands);
      if (hasMore || !dependents.isDone()) {
        return commands;
      }
    }
    reconcile(now, commands);
    return commands;
  }

  /// Returns whether the list has another page.
  private boolean readDependents() {
    HealthStore.Dependents page =
        reader.health().dependents(Objects.requireNonNull(lastDependent), horizon, PAGE);
    dependents.addAll(page.jobs());
    lastDependent = page.next();
    return lastDependent != null;
  }

  private void reconcile(Instant now, List<IncidentCommand> commands) {
    Set<JobId> ids = new LinkedHashSet<>();
    if (lastUnhealthy != null) {
      List<Long> page = reader.health().needingAttention(lastUnhealthy, PAGE);
      page.stream()
          .flatMap(number -> Stream.ofNullable(reader.job(number)))
          .forEach(job -> ids.add(job.id()));
      lastUnhealthy = page.size() < PAGE ? null : page.getLast();
    }
    if (lastUnhealthy == null && lastWithIncident != null) {
      List<JobId> page = reader.health().jobsWithIncidents(lastWithIncident, PAGE);
      ids.addAll(page);
      lastWithIncident = page.size() < PAGE ? null : page.getLast().value();
    }
    examined += ids.size();
    ids.removeIf(id -> isReconciled(id, now));
    if (!ids.isEmpty()) {
      commands.add(new IncidentCommand.ReconcileIncidents(List.copyOf(ids)));
    }
  }

  /// Returns whether the section has another page.
  private boolean readExecutions(ProgressRules progress, List<IncidentCommand> commands) {
    Instant now = progress.now();
    HealthStore.Page page =
        reader
            .health()
            .candidates(
                sections.element(),
                lastEntry,
                new HealthStore.Selection(
                    now,
                    horizon,
                    oneTime.scopes(),
                    oneTime.excusedHandlers(),
                    context.options().slots().gapMillis(),
                    PAGE));
    lastEntry = page.next();
    IdleRules idle = idleRules.apply(progress);
    StallRules stalls = new StallRules(progress, idle, deadlines);
    List<IncidentCommand.Finding> findings = new ArrayList<>();
    for (SlotEntry entry : page.entries()) {
      Job job = reader.job(entry.job());
      if (job == null || job.status() == JobStatus.CANCELLED) {
        continue;
      }
      OpenExecution open = new OpenExecution(job, entry, reader);
      boolean isRecurring = job.spec().schedule().recurring();
      examined += isRecurring || job.spec().notifications().overdueAfter() != null ? 1 : 0;
      if (isRecurring) {
        dependents.add(open);
      }
      if (isRecurring && findings.stream().noneMatch(each -> each.job() == entry.job())) {
        Optional.ofNullable(stalls.check(open)).ifPresent(findings::add);
      } else if (!isRecurring && oneTime.isReportedAlone(open, idle)) {
        findings.add(
            new IncidentCommand.Finding(
                entry.job(), new Stall(JobHealth.Reason.OVERDUE, entry.due(), "", true), now));
      }
    }
    report(findings, now, commands);
    if (lastEntry == null) {
      sections.remove();
      commands.addAll(sections.isEmpty() ? oneTime.finish() : List.of());
    }
    return lastEntry != null;
  }

  private static void report(
      List<IncidentCommand.Finding> findings, Instant now, List<IncidentCommand> commands) {
    if (!findings.isEmpty()) {
      commands.add(new IncidentCommand.ReportStalls(now, findings));
    }
  }

  private boolean isReconciled(JobId id, Instant now) {
    Job job = reader.job(id);
    IncidentRules rules =
        new IncidentRules(
            id,
            job,
            job == null ? null : NotificationRules.of(job, reader),
            reader::job,
            context.fence().log().index() + 1,
            now);
    List<Incident> stored = reader.health().incidents(id);
    List<Instant> sendTimes = stored.stream().map(rules::sendAt).toList();
    sendTimes.forEach(deadlines::add);
    return Set.copyOf(stored).equals(Set.copyOf(rules.reconciled(stored)))
        && sendTimes.stream().allMatch(now::isBefore);
  }
}
