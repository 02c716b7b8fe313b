package io.scheduleddb.testkit.store;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.LastError;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.testkit.store.Tables.Ending;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lists the finished executions of all jobs, most recently recorded first.
final class MemoryHistory {
  private static final Comparator<HistoryEntry.Place> ORDER =
      Comparator.comparing(HistoryEntry.Place::recordedAt)
          .thenComparingLong(HistoryEntry.Place::job)
          .thenComparing(HistoryEntry.Place::due);

  private MemoryHistory() {}

  static HistoryEntry.Page page(
      Tables tables, HistoryEntry.Filter filter, HistoryEntry.@Nullable Place after, int limit) {
    List<HistoryEntry> found =
        tables.history.entrySet().stream()
            .filter(each -> shows(tables, filter, each))
            .filter(each -> after == null || ORDER.compare(place(each), after) < 0)
            .sorted(Comparator.comparing(MemoryHistory::place, ORDER).reversed())
            .limit(limit + 1L)
            .map(each -> settled(tables, each.getKey()))
            .toList();
    return found.size() <= limit
        ? new HistoryEntry.Page(found, null)
        : new HistoryEntry.Page(found.subList(0, limit), found.get(limit - 1).place());
  }

  private static HistoryEntry.Place place(Map.Entry<ExecutionKey, Ending> each) {
    return new HistoryEntry.Place(
        each.getValue().recordedAt(), each.getKey().job(), each.getKey().due());
  }

  private static boolean shows(
      Tables tables, HistoryEntry.Filter filter, Map.Entry<ExecutionKey, Ending> each) {
    Ending ending = each.getValue();
    return filter.outcomes().contains(ending.outcome())
        && filter.includes(ending.recordedAt())
        && matches(tables, filter, each.getKey(), ending.reason());
  }

  /// Returns whether an execution meets the conditions of a filter other than outcome and time.
  static boolean matches(
      Tables tables, HistoryEntry.Filter filter, ExecutionKey it, @Nullable String reason) {
    Job job = tables.jobs.get(it.job());
    Map.Entry<Tables.Try, Attempt> last = tables.attempts(it.job(), it.due(), it.due()).lastEntry();
    LastError error = last == null ? LastError.ofReason(reason) : LastError.of(last.getValue());
    QueueTicket ticket = tables.tickets.get(it);
    ContentFilter content =
        ticket != null
                && ResumableHandlers.plain(ticket.handler()).equals(filter.content().handler())
            ? filter.content().ofAnyHandler()
            : filter.content();
    return job != null
        && (filter.namespace() == null || filter.namespace().has(job.id().value()))
        && (filter.jobs().isEmpty() || filter.jobs().contains(job.id()))
        && job.spec().labels().entrySet().containsAll(filter.labels().entrySet())
        && isIn(filter.queues(), job.spec().placement().queue())
        && filter.errors().matches(error, reason, job.spec().target().url())
        && (filter.content().worker() == null
            || filter.content().worker().equals(worker(tables, it)))
        && content.matches(
            ContentFilter.Fields.of(job.spec())
                .withPayload(tables.dependencies.payload(it.job(), it.due())));
  }

  private static HistoryEntry settled(Tables tables, ExecutionKey it) {
    Job job = tables.jobs.get(it.job());
    if (job == null) {
      throw new IllegalStateException("history of a job that isn't there: " + it);
    }
    return new HistoryEntry(
        it.job(),
        job.id(),
        MemoryExecutions.execution(
            tables,
            it.job(),
            it.due(),
            List.copyOf(tables.attempts(it.job(), it.due(), it.due()).values())));
  }

  private static boolean isIn(Set<String> queues, @Nullable String queue) {
    return queues.isEmpty() || (queue != null && queues.contains(queue));
  }

  static @Nullable String lastWorker(Tables tables, long job) {
    return Stream.concat(
            tables.attempts(job, Instant.MIN, Instant.MAX).keySet().stream()
                .map(each -> each.execution().due()),
            tables.leases.values().stream()
                .filter(each -> each.job() == job && each.isOfWorker())
                .map(StoredLease::due))
        .max(Comparator.naturalOrder())
        .map(due -> worker(tables, new ExecutionKey(job, due)))
        .orElse(null);
  }

  private static @Nullable String worker(Tables tables, ExecutionKey it) {
    StoredLease lease = tables.leases.get(it);
    if (lease != null && lease.isOfWorker()) {
      return lease.holder().worker();
    }
    var last = tables.attempts(it.job(), it.due(), it.due()).lastEntry();
    return last == null ? null : last.getValue().worker();
  }

  static ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      Tables tables,
      HistoryEntry.Filter filter,
      Set<String> queues,
      AttemptFailure.Place after,
      int limit) {
    List<AttemptFailure> found = new ArrayList<>();
    for (Job job : tables.jobs.values()) {
      tables
          .attempts(job.number(), Instant.MIN, Instant.MAX)
          .forEach((key, attempt) -> {
            AttemptFailure failure = failure(tables, job, key.execution(), attempt);
            if (failure.error().type() != null
                && AttemptFailure.Place.NEWEST_FIRST.compare(failure.place(), after) > 0
                && matches(tables, filter.ofAnyAttempt(), key.execution(), null)
                && failure.matches(filter, queues, AttemptFailure.Target.of(job.spec()))) {
              found.add(failure);
            }
          });
    }
    found.sort(Comparator.comparing(AttemptFailure::place, AttemptFailure.Place.NEWEST_FIRST));
    return found.size() <= limit
        ? new ResultPage<>(found, null)
        : new ResultPage<>(found.subList(0, limit), found.get(limit - 1).place());
  }

  private static AttemptFailure failure(Tables tables, Job job, ExecutionKey it, Attempt attempt) {
    Ending ending = tables.history.get(it);
    Instant endedAt = attempt.result().endedAt();
    boolean isLast =
        tables.attempts(it.job(), it.due(), it.due()).lastKey().number() == attempt.number();
    Instant at = ending != null && isLast ? ending.recordedAt() : endedAt;
    AttemptFailure.Target used =
        AttemptFailure.Target.of(
            tables.pastSpecs.getOrDefault(job.number(), List.of()).stream()
                .filter(past -> past.untilIndex() > attempt.fence())
                .map(MemoryPastSpecs.PastSpec::spec)
                .findFirst()
                .orElse(job.spec()));
    return new AttemptFailure(
        new AttemptFailure.Place(at, it.job(), it.due(), attempt.number()),
        job.id(),
        endedAt,
        LastError.of(attempt),
        attempt.worker(),
        used.queue(),
        used.handler(),
        HttpUrl.receiver(job.spec().target().url()));
  }
}
