package io.scheduleddb.testkit.store;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.RetryCounts;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Searches the slot entries of all jobs.
record MemoryOpenExecutions(MemoryJobStore store) implements OpenExecutionStore {
  private static final Comparator<SlotEntry> BY_JOB =
      Comparator.comparingLong(SlotEntry::job)
          .thenComparing(SlotEntry::at)
          .thenComparing(SlotEntry::due);

  @Override
  public Scan byStart(Search search, SlotEntry after, Instant until) {
    return scan(search, entry -> !entry.at().isAfter(until), Comparator.naturalOrder(), after);
  }

  @Override
  public Scan inState(Search search, SlotEntry after, LeaseSelection leases) {
    return scan(
        search,
        entry ->
            entry.at().equals(after.at())
                && (leases == LeaseSelection.ANY
                    || store.reader().leases().isSuspended(entry)
                        == (leases == LeaseSelection.SUSPENDED)),
        BY_JOB,
        after);
  }

  @Override
  public @Nullable String lastWorker(long job) {
    return store.<@Nullable String>committed(tables -> MemoryHistory.lastWorker(tables, job));
  }

  @Override
  public Scan retries(Search search, SlotEntry after) {
    return scan(search, entry -> !entry.isFirst(), BY_JOB, after);
  }

  @Override
  public RetryCounts retryCounts(@Nullable NamespaceName namespace, Instant now) {
    return store.committed(tables ->
        new RetryCounts(
            tables.entries.values().stream()
                .filter(entry ->
                    !entry.isFirst()
                        && entry.at().isAfter(now)
                        && entry.state() instanceof ExecutionState.Timed)
                .map(entry -> Objects.requireNonNull(tables.jobs.get(entry.job())))
                .flatMap(job -> Stream.ofNullable(job.spec().placement().queue()))
                .filter(queue -> namespace == null || namespace.has(queue))
                .collect(Collectors.toMap(queue -> queue, _ -> 1, Integer::sum)),
            true));
  }

  @Override
  public ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit) {
    return store.committed(
        tables -> MemoryHistory.failedAttempts(tables, filter, queues, after, limit));
  }

  @Override
  public @Nullable SlotEntry entry(long job, Instant due) {
    return store.<@Nullable SlotEntry>committed(
        tables -> tables.pending.get(new Tables.ExecutionKey(job, due)));
  }

  @Override
  public List<JobStore.SlotLoad> slots(NamespaceName namespace, long from, long to, int limit) {
    Map<Long, Long> loads =
        store.committed(tables ->
            tables.slots(from, to).values().stream()
                .filter(entry ->
                    Objects.requireNonNull(tables.jobs.get(entry.job()))
                        .id()
                        .namespace()
                        .equals(namespace))
                .collect(
                    Collectors.groupingBy(SlotEntry::slot, TreeMap::new, Collectors.counting())));
    return loads.entrySet().stream()
        .limit(limit)
        .map(load -> new JobStore.SlotLoad(load.getKey(), load.getValue()))
        .toList();
  }

  @Override
  public QueueBacklog.Batch backlog(QueueBacklog.Selection selection, Instant now, int limit) {
    Tables.ExecutionKey before =
        new Tables.ExecutionKey(selection.before().job(), selection.before().due());
    List<QueueBacklog.Item> items =
        store.committed(tables ->
            tables.pending.headMap(before, false).descendingMap().values().stream()
                .filter(entry ->
                    !entry.at().isAfter(now) || entry.state() == QUEUED || entry.state() == PARKED)
                .filter(entry ->
                    MemoryHistory.matches(
                        tables,
                        HistoryEntry.Filter.of(selection.content()),
                        Tables.ExecutionKey.of(entry),
                        null))
                .flatMap(entry ->
                    item(entry, Objects.requireNonNull(tables.jobs.get(entry.job())), selection))
                .limit(limit)
                .toList());
    return new QueueBacklog.Batch(items, items.size() == limit ? items.getLast().position() : null);
  }

  private static Stream<QueueBacklog.Item> item(
      SlotEntry entry, Job job, QueueBacklog.Selection selection) {
    boolean recurring = job.spec().schedule().recurring();
    boolean matches =
        job.spec().placement().name().equals(selection.queue())
            && !(recurring && entry.due().equals(job.nextDue()));
    return matches
        ? Stream.of(new QueueBacklog.Item(entry, job.id(), job.status(), recurring))
        : Stream.empty();
  }

  private Scan scan(
      Search search, Predicate<SlotEntry> which, Comparator<SlotEntry> order, SlotEntry after) {
    List<Match> matches =
        store.committed(tables ->
            tables.entries.values().stream()
                .filter(entry -> which.test(entry) && order.compare(entry, after) > 0)
                .filter(entry -> search.filter().includes(entry.due()))
                .filter(entry ->
                    MemoryHistory.matches(
                        tables,
                        search.filter(),
                        Tables.ExecutionKey.of(entry),
                        entry.cause().reason()))
                .sorted(order)
                .map(entry -> match(entry, Objects.requireNonNull(tables.jobs.get(entry.job()))))
                .filter(search.wanted())
                .limit(search.limit() + 1L)
                .toList());
    return matches.size() <= search.limit()
        ? new Scan(matches, null)
        : new Scan(matches.subList(0, search.limit()), matches.get(search.limit() - 1).entry());
  }

  private static Match match(SlotEntry entry, Job job) {
    return new Match(entry, job.id(), job.status());
  }
}
