package io.scheduleddb.testkit.store;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.QueueStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Reads the committed incidents and unhealthy jobs.
record MemoryHealth(MemoryJobStore store) implements HealthStore.Reader {
  @Override
  public List<Incident> incidents(JobId job) {
    return store.committed(tables -> MemoryIncidents.of(tables, job));
  }

  @Override
  public List<Incident> queuedIncidents(
      Notification.Place first, Notification.Place last, int limit) {
    return store.committed(tables -> MemoryIncidents.queued(tables, first, last, limit));
  }

  @Override
  public @Nullable Instant reportedUntil(String queue, Duration limit) {
    return store.committed(tables -> tables.backlogReports.get(queue + " " + limit));
  }

  @Override
  public List<JobId> jobsWithIncidents(String after, int limit) {
    return store.committed(tables ->
        tables.incidents.tailMap(after + "!").values().stream()
            .map(Incident::job)
            .distinct()
            .limit(limit)
            .toList());
  }

  @Override
  public List<Long> needingAttention(long after, int limit) {
    return store.committed(tables ->
        tables.jobs.tailMap(after, false).values().stream()
            .filter(JobHealth::needsAttention)
            .map(Job::number)
            .limit(limit)
            .toList());
  }

  @Override
  public Map<JobHealth.Reason, Long> countNeedingAttention() {
    return store.committed(tables ->
        tables.jobs.values().stream()
            .filter(JobHealth::needsAttention)
            .collect(Collectors.groupingBy(MemoryHealth::reason, Collectors.counting())));
  }

  @Override
  public @Nullable QueueTicket firstWaiter(String queue, String key) {
    return store.committed(tables ->
        tables.tickets.values().stream()
            .filter(MemoryQueues.with(queue, key, QueueTicket.Stage.KEY))
            .filter(ticket -> !ticket.awaitsLoan())
            .min(QueueTicket.KEY_ORDER)
            .orElse(null));
  }

  @Override
  public HealthStore.Page candidates(
      HealthStore.Section section, @Nullable SlotEntry after, HealthStore.Selection selection) {
    return store.committed(tables -> {
      List<SlotEntry> entries =
          (after == null ? tables.entries : tables.entries.tailMap(after, false))
              .values().stream()
                  .filter(entry ->
                      isIn(section, entry, selection.now(), tables)
                          && isSelected(entry, selection, tables))
                  .limit(selection.limit())
                  .toList();
      return new HealthStore.Page(
          entries, entries.size() == selection.limit() ? entries.getLast() : null);
    });
  }

  @Override
  public HealthStore.Dependents dependents(long after, Instant horizon, int limit) {
    return store.committed(tables -> {
      List<Long> jobs =
          tables.dependencies.runs.values().stream()
              .filter(run -> run.job() > after && isSelected(run, horizon, tables))
              .map(DependentRun::job)
              .distinct()
              .limit(limit)
              .toList();
      return new HealthStore.Dependents(jobs, jobs.size() == limit ? jobs.getLast() : null);
    });
  }

  private static boolean isSelected(DependentRun run, Instant horizon, Tables tables) {
    Job job = tables.jobs.get(run.job());
    if (job == null || job.status() == JobStatus.PAUSED || job.status().isFinal()) {
      return false;
    }
    Duration limit = job.spec().notifications().overdueAfter();
    return job.spec().schedule().recurring()
        ? run.state() == DependentRun.State.UNBLOCKED
        : run.state() == DependentRun.State.WAITING
            && limit != null
            && limit.isPositive()
            && !job.updatedAt().plus(limit).isAfter(horizon)
            && tables.dependencies.note(job.number(), DependentRun.ONCE, ExecutionNote.OVERDUE)
                == null;
  }

  private static JobHealth.Reason reason(Job job) {
    return Objects.requireNonNull(Objects.requireNonNull(JobHealth.of(job)).reason());
  }

  private static boolean isIn(
      HealthStore.Section section, SlotEntry entry, Instant now, Tables tables) {
    StoredLease lease = tables.leases.get(Tables.ExecutionKey.of(entry));
    return entry.at().isAfter(section.startsAfter(now))
        && !entry.at().isAfter(section.startsUntil(now))
        && switch (section) {
          case UNTIMED, STARTED -> true;
          case BACKOFF -> !entry.isFirst();
          case RELEASED ->
              lease != null && lease.isOfWorker() && entry.isFirst() && !lease.isSuspended();
        };
  }

  private boolean isOfBlockedKey(QueueTicket ticket) {
    String queue = ticket.placement().name();
    String key = ticket.placement().key();
    if (key == null) {
      return false;
    }
    QueueStore.Reader queues = store.reader().queues();
    if (QueueTicket.Stage.IDLE_HOLDERS.contains(ticket.stage())) {
      return queues.first(queue, key, QueueTicket.Stage.KEY) != null;
    }
    return ticket.stage() == QueueTicket.Stage.KEY
        && ticket.equals(firstWaiter(queue, key))
        && QueueTicket.Stage.IDLE_HOLDERS.stream()
            .anyMatch(stage -> queues.first(queue, key, stage) != null);
  }

  private boolean isSuspect(SlotEntry entry, HealthStore.Selection selection) {
    if (entry.due().plus(JobHealth.PATIENCE).isAfter(selection.horizon())) {
      return false;
    }
    QueueTicket ticket =
        store.reader().queues().standing(QueuePlacement.NONE, entry.job(), entry.due()).ticket();
    return !entry.isFirst()
        || (ticket != null && isOfBlockedKey(ticket))
        || (ticket != null
            && ticket.stage() == QueueTicket.Stage.READY
            && !selection.excusedHandlers().contains(HealthStore.handlerOf(ticket)));
  }

  private boolean isSelected(SlotEntry entry, HealthStore.Selection selection, Tables tables) {
    Job job = Objects.requireNonNull(tables.jobs.get(entry.job()));
    if (job.status() == JobStatus.PAUSED || job.spec().schedule().recurring()) {
      return job.status() != JobStatus.PAUSED;
    }
    Duration limit = job.spec().notifications().overdueAfter();
    if (limit == null) {
      return switch (selection.scopes().get(HealthStore.queueOf(job))) {
        case null -> true;
        case NONE -> false;
        case SUSPECTS_WITH_RULE ->
            job.spec().notifications().onFailure() != null && isSuspect(entry, selection);
        case SUSPECTS -> isSuspect(entry, selection);
      };
    }
    return limit.isPositive()
        && !entry.due().plus(limit).isAfter(selection.horizon())
        && store.reader().notes().note(entry.job(), entry.due(), ExecutionNote.OVERDUE) == null;
  }
}
