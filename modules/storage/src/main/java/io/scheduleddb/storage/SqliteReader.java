package io.scheduleddb.storage;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.JobScan;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.api.store.OpenExecutionStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.api.store.StatisticsStore;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.api.store.UniqueKeyStore;
import io.scheduleddb.storage.search.HistorySearch;
import io.scheduleddb.storage.search.JobSearch;
import io.scheduleddb.storage.table.DeliveryStateTable;
import io.scheduleddb.storage.table.GrantTable;
import io.scheduleddb.storage.table.HistoryTable;
import io.scheduleddb.storage.table.IdempotencyKeyTable;
import io.scheduleddb.storage.table.JobTable;
import io.scheduleddb.storage.table.JobUpgradeTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import io.scheduleddb.storage.table.RecordUsageTable;
import io.scheduleddb.storage.table.RedeliveryTable;
import io.scheduleddb.storage.table.SlotTable;
import io.scheduleddb.storage.table.UniqueKeyTable;
import io.scheduleddb.storage.table.WriteBudgetTable;
import io.scheduleddb.storage.table.ZoneDataTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// The read side of the store. Each call borrows a session and sees a consistent state.
/// Thread-safe; blocks while all sessions are in use.
record SqliteReader(SqliteJobStore store) implements JobStore.Reader {
  @Override
  public CalendarStore.Reader calendars() {
    return new CalendarReader(store);
  }

  @Override
  public ApiKeyStore.Reader apiKeys() {
    return new ApiKeyReader(store);
  }

  @Override
  public AuditStore.Reader audit() {
    return new AuditReader(store);
  }

  @Override
  public EarlyPurgeStore.Reader earlyPurge() {
    return new EarlyPurgeReader(store);
  }

  @Override
  public UniqueKeyStore.Reader uniqueKeys() {
    return (namespace, key) ->
        store.<@Nullable Long>query(
            session -> new UniqueKeyTable(session).lastHolder(namespace, key));
  }

  @Override
  public RecordUsageStore.Reader recordUsage() {
    return namespace ->
        store.<@Nullable Long>query(session -> new RecordUsageTable(session).bytes(namespace));
  }

  @Override
  public StatisticsStore.Reader statistics() {
    return new ExecutionReader(store);
  }

  @Override
  public PastSpecStore.Reader pastSpecs() {
    return new ExecutionReader(store);
  }

  @Override
  public OpenExecutionStore openExecutions() {
    return new ExecutionReader(store);
  }

  @Override
  public HealthStore.Reader health() {
    return new HealthReader(store);
  }

  @Override
  public NotificationStore.Reader notifications() {
    return new NotificationReader(store);
  }

  @Override
  public NamespaceStore.Reader namespaces() {
    return new NamespaceReader(store);
  }

  @Override
  public LeaseStore.Reader leases() {
    return new LeaseReader(store);
  }

  @Override
  public SecretStore.Reader secrets() {
    return new SecretReader(store);
  }

  @Override
  public @Nullable Job job(JobId id) {
    return store.ask(session -> new JobTable(session).job(id));
  }

  @Override
  public @Nullable Job job(long number) {
    return store.ask(session -> new JobTable(session).job(number));
  }

  @Override
  public JobStore.@Nullable KeyUse idempotencyKey(String key) {
    return store.ask(session -> new IdempotencyKeyTable(session).use(key));
  }

  @Override
  public List<Job> jobs(JobFilter filter, long after, int limit) {
    return jobs(filter, after, limit, Long.MAX_VALUE).items();
  }

  @Override
  public PartialPage<Job, Long> jobs(JobFilter filter, long after, int limit, long maxBytes) {
    return scan(filter, after, limit, maxBytes, () -> true).found();
  }

  @Override
  public JobScan scan(
      JobFilter filter, long after, int limit, long maxBytes, BooleanSupplier hasTime) {
    JobSearch.Progress page = JobSearch.Progress.ofPage(after, limit, maxBytes);
    boolean done =
        search(filter, page, filter.content().equals(ContentFilter.ANY) ? () -> true : hasTime);
    return new JobScan(page.jobs(), done ? null : page.after());
  }

  @Override
  public boolean hasCompletedSince(long job, Instant due) {
    return store.ask(session -> RedeliveryTable.hasCompletedSince(session, job, due));
  }

  @Override
  public PartialPage<Job, Long> jobs(List<Long> numbers, long maxBytes) {
    return store.query(session -> new JobTable(session).jobs(numbers, maxBytes));
  }

  @Override
  public List<JobStore.ZonedJob> zoned(long after, long last, int limit) {
    return store.query(session -> ZoneDataTable.zoned(session, after, last, limit));
  }

  @Override
  public List<Execution> executions(long job, @Nullable Instant before, int limit) {
    return executions(job, before, limit, Long.MAX_VALUE).items();
  }

  @Override
  public PartialPage<Execution, Instant> executions(
      long job, @Nullable Instant before, int limit, long maxBytes) {
    return store.query(
        session -> new HistoryTable(session).executions(job, before, limit, maxBytes));
  }

  @Override
  public List<Attempt> lastAttempts(long job, Instant due, int limit) {
    return store.query(session -> new HistoryTable(session).lastAttempts(job, due, limit));
  }

  @Override
  public List<JobStore.PauseEnd> pauseEnds(Front front) {
    return store.query(session -> new JobTable(session).pauseEnds(front));
  }

  @Override
  public HistoryEntry.Page settled(
      HistoryEntry.Filter filter, HistoryEntry.@Nullable Place after, int limit, long maxBytes) {
    return store.search(
        filter.namespace(),
        session -> new HistorySearch(session, filter).page(after, limit, maxBytes));
  }

  @Override
  public List<JobStore.DueJob> due(long slot, @Nullable SlotEntry after, int limit, long maxBytes) {
    return store.ask(session -> new SlotTable(session).due(slot, after, limit, maxBytes));
  }

  @Override
  public long upgradedThrough() {
    return store.ask(session -> new JobUpgradeTable(session).load());
  }

  @Override
  public DeliveryState deliveryState() {
    return store.ask(session -> new DeliveryStateTable(session).load());
  }

  @Override
  public WriteBudget writeBudget() {
    return store.read(OpenDatabase::writeBudget);
  }

  @Override
  public StorageHold storageHold() {
    return store.ask(session -> new WriteBudgetTable(session).load()).hold();
  }

  @Override
  public @Nullable String fingerprint(long number) {
    return store.<@Nullable String>ask(session -> new JobTable(session).fingerprint(number));
  }

  @Override
  public @Nullable SlotEntry nextRetry(long job) {
    return store.<@Nullable SlotEntry>ask(session -> new SlotTable(session).nextRetry(job));
  }

  @Override
  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    return store.ask(session -> new SlotTable(session).entries(job, filter, limit));
  }

  @Override
  public List<SlotEntry> entries(long job) {
    return store.ask(session -> new SlotTable(session).entries(job));
  }

  @Override
  public List<Instant> completedAfter(long job, Instant after, int limit) {
    return store.ask(session -> new HistoryTable(session).completedAfter(job, after, limit));
  }

  @Override
  public @Nullable Outcome outcome(long job, Instant due) {
    return store.<@Nullable Outcome>ask(session -> new HistoryTable(session).outcome(job, due));
  }

  @Override
  public boolean hasOpenExecutionBefore(long job, Instant due) {
    return store.ask(session -> new SlotTable(session).hasOpenExecutionBefore(job, due));
  }

  @Override
  public boolean hasOpenExecutionsBefore(long job, Instant due, int count) {
    // Several statements run only near the limit, where an entry more or less doesn't matter.
    return store.ask(session -> new SlotTable(session).hasOpenExecutions(job, due, count));
  }

  @Override
  public boolean hasOpenExecutions(long job, int count) {
    return store.query(session -> new SlotTable(session).hasOpenExecutions(job, null, count));
  }

  @Override
  public int countRedeliveries(long job, int limit) {
    return store.ask(session -> RedeliveryTable.count(session, job, limit));
  }

  @Override
  public @Nullable QueueTicket ticket(long job, Instant due) {
    return store.<@Nullable QueueTicket>ask(
        session -> new QueueTicketTable(session).ticket(job, due));
  }

  @Override
  public @Nullable Grant grant(long slot) {
    return store.<@Nullable Grant>ask(session -> new GrantTable(session).grant(slot));
  }

  @Override
  public boolean hasPrecedence(long job, Instant due, Instant now) {
    return store.ask(session -> new SlotTable(session).hasPrecedence(job, due, now));
  }

  @Override
  public DependencyStore.Reader dependencies() {
    return new DependencyReader(store);
  }

  @Override
  public NoteStore.Reader notes() {
    return new NoteReader(store);
  }

  @Override
  public QueueStore.Reader queues() {
    return new QueueReader(store);
  }

  @Override
  public int count(JobFilter filter, int most) {
    JobSearch.Progress count = JobSearch.Progress.ofCount(most);
    search(filter, count, () -> true);
    return count.count();
  }

  /// Runs a search, returning the session to the pool after each step. Returns whether it is
  /// complete.
  private boolean search(JobFilter filter, JobSearch.Progress progress, BooleanSupplier hasTime) {
    boolean done;
    do {
      done =
          store.search(
              filter.namespace(),
              session -> new JobSearch(session, new JobTable(session)).step(filter, progress));
    } while (!done && hasTime.getAsBoolean());
    return done;
  }

  @Override
  public List<JobStore.DueJob> upcomingEntries(SlotEntry after, int limit, long maxBytes) {
    return store.ask(session -> new SlotTable(session).upcomingEntries(after, limit, maxBytes));
  }

  @Override
  public List<JobStore.SlotLoad> slots(long from, long to, int limit) {
    return store.ask(session -> new SlotTable(session).loads(from, to, limit));
  }

  @Override
  public long entries(long from, long to, int limit) {
    return store.ask(session -> new SlotTable(session).count(from, to, limit));
  }

  @Override
  public long startableEntries(long from, long to, int limit) {
    return store.ask(session -> new SlotTable(session).countStartable(from, to, limit));
  }

  @Override
  public @Nullable Long claimFence(SlotEntry entry) {
    return store.ask(session -> new GrantTable(session).claimFence(entry));
  }

  @Override
  public List<Grant> grants() {
    return store.ask(session -> new GrantTable(session).all());
  }

  @Override
  public Map<JobStatus, Long> counts() {
    return store.read(OpenDatabase::counts);
  }

  @Override
  public JobStore.Size size() {
    return store.read(OpenDatabase::size);
  }
}
