package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.HandlerKey;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.HandlerStatistics;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.api.store.StatisticsStore;
import io.scheduleddb.storage.search.FailedAttemptSearch;
import io.scheduleddb.storage.search.JobStatisticsQuery;
import io.scheduleddb.storage.search.OpenExecutionSearch;
import io.scheduleddb.storage.search.QueueBacklogQuery;
import io.scheduleddb.storage.search.WorkerQuery;
import io.scheduleddb.storage.table.ExecutionRows;
import io.scheduleddb.storage.table.HandlerRollupTable;
import io.scheduleddb.storage.table.NamespaceSlots;
import io.scheduleddb.storage.table.PastSpecTable;
import io.scheduleddb.storage.table.RollupTable;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Reads open executions, statistics and past specs through the reader pool.
record ExecutionReader(SqliteJobStore store)
    implements OpenExecutionStore, StatisticsStore.Reader, PastSpecStore.Reader {
  @Override
  public Scan byStart(Search search, SlotEntry after, Instant until) {
    return store.search(
        search.filter().namespace(),
        session -> new OpenExecutionSearch(session, search).byStart(after, until));
  }

  @Override
  public Scan inState(Search search, SlotEntry after, LeaseSelection leases) {
    return store.search(
        search.filter().namespace(),
        session -> new OpenExecutionSearch(session, search).inState(after, leases));
  }

  @Override
  public @Nullable String lastWorker(long job) {
    return store.<@Nullable String>query(session -> WorkerQuery.ofJob(session, job));
  }

  @Override
  public Scan retries(Search search, SlotEntry after) {
    return store.search(
        search.filter().namespace(),
        session -> new OpenExecutionSearch(session, search).retries(after));
  }

  @Override
  public void addNamespace(@Nullable NamespaceName namespace, ExecutionSeries series) {
    var _ =
        store.search(
            namespace,
            session -> {
              new RollupTable(session).addTo(series, namespace);
              return series;
            });
  }

  @Override
  public boolean addJob(Job job, ExecutionSeries series) {
    return store.search(
        job.id().namespace(),
        session -> new JobStatisticsQuery(session, job.number(), series).run());
  }

  @Override
  public PastSpecStore.@Nullable Used usedBy(long job, long fence) {
    return store.<PastSpecStore.@Nullable Used>query(
        session -> PastSpecTable.usedBy(session, job, fence));
  }

  @Override
  public @Nullable SlotEntry entry(long job, Instant due) {
    return store.<@Nullable SlotEntry>ask(session -> new ExecutionRows(session).entry(job, due));
  }

  @Override
  public List<JobStore.SlotLoad> slots(NamespaceName namespace, long from, long to, int limit) {
    return store.search(
        namespace, session -> NamespaceSlots.loads(session, namespace, from, to, limit));
  }

  @Override
  public QueueBacklog.Batch backlog(QueueBacklog.Selection selection, Instant now, int limit) {
    return store.search(
        NamespaceName.of(selection.queue()),
        session -> QueueBacklogQuery.batch(session, selection, now, limit));
  }

  @Override
  public ExecutionTotals ofMinute(long job, HandlerKey handler, Instant at) {
    return store.ask(session -> new HandlerRollupTable(session).ofMinute(job, handler, at));
  }

  @Override
  public void addHandlers(HandlerStatistics statistics) {

    var _ =
        store.search(
            statistics.filter().namespace(),
            session -> {
              HandlerRollupTable.addTo(statistics, session);
              return statistics;
            });
  }

  @Override
  public RetryCounts retryCounts(@Nullable NamespaceName namespace, Instant now) {
    return store.search(
        namespace, session -> QueueBacklogQuery.retryCounts(session, namespace, now));
  }

  @Override
  public ResultPage<AttemptFailure, AttemptFailure.Place> failedAttempts(
      HistoryEntry.Filter filter, Set<String> queues, AttemptFailure.Place after, int limit) {
    return store.search(
        filter.namespace(),
        session -> new FailedAttemptSearch(session, filter, queues).page(after, limit));
  }
}
