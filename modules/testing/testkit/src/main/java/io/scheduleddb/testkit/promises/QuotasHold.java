package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.log.NotificationCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.StoredSize;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Builds its own model of one namespace from the log, and checks that nothing is stored beyond
/// `max_jobs`, `max_bytes` or `create_rate`, and that no job is rejected while the namespace is
/// below `max_jobs`. The model doesn't count the bytes of execution history, so the size that it
/// computes is a lower bound.
final class QuotasHold extends Promise {
  private final NamespaceName name;
  private final Map<String, Long> jobs = new HashMap<>();
  private final Map<String, Long> calendars = new HashMap<>();

  /// The creation times of the jobs that were created since `create_rate` was last changed.
  private final List<Instant> created = new ArrayList<>();

  private Quota quota = Quota.NONE;
  private boolean exists;

  QuotasHold(NamespaceName name) {
    this.name = name;
  }

  void observe(Command command, Reply reply, Instant time) {
    switch (command) {
      case NamespaceCommand.PutNamespace put when reply instanceof Reply.NamespaceStored -> {
        if (!Objects.equals(quota.createRate(), put.quota().createRate())) {
          created.clear();
        }
        quota = put.quota();
        exists = true;
      }
      case NamespaceCommand.DeleteNamespace _ when reply instanceof Reply.NamespaceDeleted -> {
        jobs.clear();
        calendars.clear();
        quota = Quota.NONE;
        exists = false;
      }
      case JobCommand.CreateJob create
          when reply instanceof Reply.Stored(var _, boolean isNew, _) && isNew ->
          stored(List.of(create), time);
      case JobCommand.CreateJob _
          when reply instanceof Reply.Refused(Problem problem)
              && problem.code() == Problem.Code.MAX_JOBS_REACHED ->
          check(jobs.size() >= quota.maxJobs(), "refused below max_jobs", jobs.size(), quota);
      case NotificationCommand.SendNotifications send
          when reply instanceof Reply.Done
              && exists
              && !send.overflow()
              && !send.jobs().isEmpty() ->
          stored(send.jobs(), time);
      case JobCommand.DeleteJob delete when reply instanceof Reply.Deleted ->
          jobs.remove(delete.id().value());
      case CalendarCommand.PutCalendar put when reply instanceof Reply.CalendarStored stored -> {
        long size = StoredSize.of(stored.calendar());
        Long before = calendars.put(put.name(), size);
        if (before == null || before < size) {
          checkBytes();
        }
      }
      default -> {}
    }
  }

  /// Removes a finished job that was purged early, which frees its share of the quotas.
  void purged(JobId id) {
    jobs.remove(id.value());
  }

  private void stored(List<JobCommand.CreateJob> batch, Instant time) {
    batch.forEach(job -> jobs.put(job.spec().id().value(), StoredSize.of(job.spec())));
    check(
        quota.maxJobs() == 0 || jobs.size() <= quota.maxJobs(),
        "over max_jobs",
        jobs.size(),
        quota);
    checkBytes();
    Queue.Rate rate = quota.createRate();
    for (int i = 0; rate != null && i < created.size(); i++) {
      // The whole batch is accepted if the rate has room for at least one more job, so check the
      // rate for one job only.
      Duration needed = rate.gap().multipliedBy(created.size() - i + 1L).minusMillis(1);
      Duration allowed = Duration.between(created.get(i), time).plus(rate.period());
      check(needed.compareTo(allowed) <= 0, "over create_rate", created, time, rate);
    }
    batch.forEach(_ -> created.add(time));
  }

  private void checkBytes() {
    check(exists, "stored in a deleted namespace", name);
    long bytes =
        Stream.concat(jobs.values().stream(), calendars.values().stream())
            .mapToLong(Long::longValue)
            .sum();
    check(quota.maxBytes() == 0 || bytes <= quota.maxBytes(), "over max_bytes", bytes, quota);
  }

  /// Checks that a node whose store has no such namespace has none of its content.
  void checkDeleted(JobStore.Reader reader) {
    if (reader.namespaces().namespace(name) == null) {
      check(reader.jobs(JobFilter.ALL, 0, 1).isEmpty(), "a job outlives its namespace");
      check(reader.calendars().calendars("", 1).isEmpty(), "a calendar outlives its namespace");
    }
  }
}
