package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.api.store.RedeliveryStore;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.api.store.StatisticsStore;
import io.scheduleddb.api.store.StepOperationStore;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.api.store.UniqueKeyStore;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.Stopwatch;
import io.scheduleddb.storage.table.ApiKeyTable;
import io.scheduleddb.storage.table.AttemptTable;
import io.scheduleddb.storage.table.AuditTable;
import io.scheduleddb.storage.table.BacklogIndex;
import io.scheduleddb.storage.table.CalendarTable;
import io.scheduleddb.storage.table.DeliveryStateTable;
import io.scheduleddb.storage.table.EarlyPurgeTable;
import io.scheduleddb.storage.table.ExecutionInputTable;
import io.scheduleddb.storage.table.ExecutionRows;
import io.scheduleddb.storage.table.GrantTable;
import io.scheduleddb.storage.table.HistoryRows;
import io.scheduleddb.storage.table.HistoryTable;
import io.scheduleddb.storage.table.IdempotencyKeyTable;
import io.scheduleddb.storage.table.IncidentTable;
import io.scheduleddb.storage.table.JobCache;
import io.scheduleddb.storage.table.JobTable;
import io.scheduleddb.storage.table.JobUpgradeTable;
import io.scheduleddb.storage.table.LeaseTable;
import io.scheduleddb.storage.table.MetaTable;
import io.scheduleddb.storage.table.NamespaceTable;
import io.scheduleddb.storage.table.NotificationTable;
import io.scheduleddb.storage.table.PastSpecTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import io.scheduleddb.storage.table.RecordUsageTable;
import io.scheduleddb.storage.table.RedeliveryTable;
import io.scheduleddb.storage.table.RollupTable;
import io.scheduleddb.storage.table.SecretTable;
import io.scheduleddb.storage.table.SlotTable;
import io.scheduleddb.storage.table.StatusCountTable;
import io.scheduleddb.storage.table.StepOperationTable;
import io.scheduleddb.storage.table.UniqueKeyTable;
import io.scheduleddb.storage.table.UsageTable;
import io.scheduleddb.storage.table.WriteBudgetTable;
import io.scheduleddb.storage.table.ZoneDataTable;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The write side of the store, which accesses all tables through the writer's session. Usable only
/// by the thread that has entered that session.
final class SqliteWriter implements JobStore.Writer {
  private static final String MARK_DELETED = "INSERT INTO deleted_job (number) VALUES (?)";

  private final Session session;
  private final Stopwatch commits;
  private final MetaTable meta;
  private final JobTable jobs;
  private final JobCache recent = new JobCache();
  private final SlotTable slots;
  private final BacklogIndex backlogs;
  private final ExecutionRows executions;
  private final AttemptTable attempts;
  private final GrantTable grants;
  private final HistoryTable history;
  private final RedeliveryTable redeliveries;
  private final IdempotencyKeyTable keys;
  private final CalendarTable calendars;
  private final ApiKeyTable apiKeys;
  private final SecretTable secrets;
  private final AuditTable audit;
  private final NotificationTable notifications;
  private final ZoneDataTable zones;
  private final StatusCountTable counts;
  private final UsageTable usage;
  private final HistoryRows historyRows;
  private final RollupTable rollups;
  private final PastSpecTable pastSpecs;
  private final NamespaceTable namespaces;
  private final QueueTicketTable queues;
  private final LeaseTable leases;
  private final ExecutionInputTable inputs;
  private final DependencyWriter dependencies;
  private final Purge purge;
  private final EarlyPurgeWriter earlyPurge;
  private WriteBudgetTable.@Nullable State budgetState;
  private volatile WriteBudget committedBudget;

  /// Loads the store's current state. The session must be entered.
  ///
  /// @param commits times each commit
  SqliteWriter(Session session, Stopwatch commits) {
    this.session = session;
    this.commits = commits;
    meta = new MetaTable(session);
    jobs = new JobTable(session);
    slots = new SlotTable(session);
    executions = ExecutionRows.forWriter(session);
    attempts = new AttemptTable(session);
    backlogs = new BacklogIndex(slots);
    grants = new GrantTable(session);
    history = new HistoryTable(session);
    usage = new UsageTable(session);
    rollups = new RollupTable(session);
    pastSpecs = new PastSpecTable(session, usage, attempts);
    inputs = new ExecutionInputTable(session, usage);
    dependencies = new DependencyWriter(session, inputs);
    historyRows = new HistoryRows(session, usage, pastSpecs, inputs, attempts);
    redeliveries = new RedeliveryTable(session, historyRows);
    keys = new IdempotencyKeyTable(session);
    calendars = new CalendarTable(session);
    apiKeys = new ApiKeyTable(session);
    secrets = new SecretTable(session);
    audit = new AuditTable(session);
    notifications = new NotificationTable(session);
    zones = new ZoneDataTable(session);
    counts = new StatusCountTable(session);
    namespaces = new NamespaceTable(session, meta, counts, usage, historyRows);
    queues = new QueueTicketTable(session, executions);
    leases = new LeaseTable(session, executions);
    earlyPurge = new EarlyPurgeWriter(new EarlyPurgeTable(session), this, meta, historyRows);
    purge = new Purge(session, this, keys, historyRows);
    committedBudget = new WriteBudgetTable(session).load().budget();
  }

  /// Commits the transaction and returns the applied position.
  LogPosition commit() {
    counts.store();
    usage.store();
    rollups.store();
    namespaces.store();
    meta.store();
    commits.time(session::commit);
    if (budgetState != null) {
      committedBudget = budgetState.budget();
    }
    counts.committed();
    zones.committed();
    return meta.committed();
  }

  /// Thread-safe.
  WriteBudget committedBudget() {
    return committedBudget;
  }

  /// Returns the committed number of jobs with each status. Thread-safe.
  Map<JobStatus, Long> counts() {
    return counts.all();
  }

  /// Returns the job counts of the namespace with this number.
  Map<JobStatus, Long> counts(long namespace) {
    return counts.of(namespace);
  }

  void rollback() {
    budgetState = null;
    namespaces.forget();
    counts.forget();
    usage.forget();
    rollups.forget();
    pastSpecs.forget();
    zones.forget();
    notifications.forget();
    meta.forget();
    recent.forgetAll();
    executions.forget();
    attempts.forget();
    backlogs.forgetAll();
    audit.forget();
    grants.forget();
    session.rollback();
  }

  @Override
  public CalendarStore.Writer calendars() {
    return calendars;
  }

  @Override
  public ApiKeyStore.Writer apiKeys() {
    return apiKeys;
  }

  @Override
  public SecretStore.Writer secrets() {
    return secrets;
  }

  @Override
  public AuditStore.Writer audit() {
    return audit;
  }

  @Override
  public EarlyPurgeStore.Writer earlyPurge() {
    return earlyPurge;
  }

  @Override
  public UniqueKeyStore.Writer uniqueKeys() {
    return new UniqueKeyTable(session);
  }

  @Override
  public RecordUsageStore.Writer recordUsage() {
    return new RecordUsageTable(session);
  }

  @Override
  public StatisticsStore.Writer statistics() {
    return rollups;
  }

  @Override
  public PastSpecStore.Writer pastSpecs() {
    return pastSpecs;
  }

  @Override
  public HealthStore.Writer health() {
    return new IncidentTable(session);
  }

  @Override
  public NotificationStore.Writer notifications() {
    return notifications;
  }

  @Override
  public void applied(LogPosition position) {
    meta.applied(position);
  }

  @Override
  public long upgradedThrough() {
    return new JobUpgradeTable(session).load();
  }

  @Override
  public void setUpgradedThrough(long job) {
    new JobUpgradeTable(session).store(job);
  }

  @Override
  public DeliveryState deliveryState() {
    return new DeliveryStateTable(session).load();
  }

  @Override
  public void put(DeliveryState state) {
    new DeliveryStateTable(session).store(state);
  }

  @Override
  public WriteBudget writeBudget() {
    return budgetState().budget();
  }

  @Override
  public StorageHold storageHold() {
    return budgetState().hold();
  }

  private WriteBudgetTable.State budgetState() {
    if (budgetState == null) {
      budgetState = new WriteBudgetTable(session).load();
    }
    return budgetState;
  }

  @Override
  public void put(WriteBudget budget, StorageHold hold) {
    budgetState = new WriteBudgetTable.State(budget, hold);
    new WriteBudgetTable(session).store(budget, hold);
  }

  @Override
  public void setZoneData(String zoneData) {
    zones.use(zoneData);
  }

  @Override
  public NamespaceStore.Writer namespaces() {
    return namespaces;
  }

  @Override
  public long nextNumber(NamespaceName namespace) {
    return namespaces.nextNumber(namespace);
  }

  @Override
  public @Nullable Job job(JobId id) {
    return jobs.job(id);
  }

  @Override
  public @Nullable Job job(long number) {
    Job known = recent.job(number);
    if (known != null) {
      return known;
    }
    Job read = jobs.job(number);
    if (read != null) {
      recent.read(read);
    }
    return read;
  }

  @Override
  public void insert(Job job, @Nullable String fingerprint) {
    usage.addJob(job.number(), jobs.insert(job, fingerprint, zones.current()));
    executions.created(job.number());
    recent.inserted(job);
    counts.add(job, 1);
  }

  @Override
  public @Nullable String fingerprint(long number) {
    return jobs.fingerprint(number);
  }

  @Override
  public void update(Job before, Job after) {
    jobs.update(before, after, zones.current());
    recent.updated(after);
    if (before.status() != after.status()
        || before.isDeclarationMarker() != after.isDeclarationMarker()) {
      counts.add(before, -1);
      counts.add(after, 1);
    }
  }

  @Override
  public void replace(Job before, Job after, @Nullable String fingerprint) {
    recent.forget(before.number());
    boolean stays = Objects.equals(before.nextDue(), after.nextDue());
    String zoneData = stays ? zones.of(before.number()) : zones.current();
    usage.removeJob(before.number(), jobs.delete(before));
    usage.addJob(after.number(), jobs.insert(after, fingerprint, zoneData));
    counts.add(before, -1);
    counts.add(after, 1);
  }

  @Override
  public void delete(Job job) {
    forget(job);
    session.sql(MARK_DELETED).number(job.number()).run();
  }

  /// Removes a job that has no history, or reduces it to a marker.
  void purgeJob(Job job, boolean leavesDeclarationMarker) {
    if (leavesDeclarationMarker) {
      release(job);
      update(job, job.withDeclaration(DeclarationState.MARKER));
    } else {
      forget(job);
    }
  }

  /// Removes a job but keeps its history.
  private void forget(Job job) {
    release(job);
    dependencies.removeAll(job.number());
    usage.removeJob(job.number(), jobs.delete(job));
    counts.add(job, -1);
  }

  /// Removes what a job needs only for its executions.
  private void release(Job job) {
    if (job.spec().policies().unique() != null) {
      uniqueKeys().release(job.number());
    }
    recent.forget(job.number());
    backlogs.forget(job.number());
    executions.removeAll(job.number());
    pastSpecs.removeAll(job.number());
  }

  @Override
  public void put(SlotEntry entry) {
    executions.put(entry);
    backlogs.added(entry);
  }

  @Override
  public boolean remove(SlotEntry entry) {
    boolean removed = executions.remove(entry);
    if (removed) {
      backlogs.removed(entry);
    }
    return removed;
  }

  @Override
  public @Nullable SlotEntry entry(long job, Instant due) {
    return executions.entry(job, due);
  }

  @Override
  public List<SlotEntry> entries(long job) {
    return slots.entries(job);
  }

  @Override
  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    return backlogs.entries(job, filter, limit);
  }

  @Override
  public @Nullable SlotEntry nextRetry(long job) {
    return slots.nextRetry(job);
  }

  @Override
  public boolean hasOpenExecutions(long job, int count) {
    return slots.hasOpenExecutions(job, null, count);
  }

  @Override
  public boolean hasEntries(long slot) {
    return slots.hasEntries(slot);
  }

  @Override
  public @Nullable Grant grant(long slot) {
    return grants.grant(slot);
  }

  @Override
  public void put(Grant grant) {
    grants.put(grant);
  }

  @Override
  public void claim(SlotEntry entry, long fence) {
    grants.claim(entry, fence);
  }

  @Override
  public boolean isClaimed(SlotEntry entry) {
    return grants.claimFence(entry) != null;
  }

  @Override
  public void removeGrant(long slot) {
    grants.remove(slot);
  }

  @Override
  public void relinquishGrants(long epoch) {
    grants.relinquish(epoch);
  }

  @Override
  public void record(long job, Instant due, Attempt attempt) {
    Long replacedBytes = attempts.record(job, due, attempt);
    if (replacedBytes != null) {
      usage.addHistory(job, -1, -replacedBytes);
    }
    usage.addHistory(job, 1, StoredSize.of(attempt));
  }

  @Override
  public void removeAttempts(long job, Instant due, int first, int last) {
    attempts.remove(job, due, first, last).forEach(bytes -> usage.addHistory(job, -1, -bytes));
  }

  @Override
  public boolean record(
      long job, Instant due, Outcome outcome, Instant recordedAt, @Nullable String reason) {
    return record(new SlotEntry(0, due, job, due, 1), outcome, recordedAt, reason);
  }

  @Override
  public boolean record(
      SlotEntry entry, Outcome outcome, Instant recordedAt, @Nullable String reason) {
    boolean added = attempts.recordOutcome(entry, outcome, recordedAt, reason);
    if (added) {
      usage.addHistory(entry.job(), 1, StoredSize.ofOutcome(reason));
    }
    return added;
  }

  @Override
  public List<Instant> completedAfter(long job, Instant after, int limit) {
    return history.completedAfter(job, after, limit);
  }

  @Override
  public @Nullable Outcome outcome(long job, Instant due) {
    return history.outcome(job, due);
  }

  @Override
  public RedeliveryStore redeliveries() {
    return redeliveries;
  }

  @Override
  public JobStore.@Nullable KeyUse idempotencyKey(String key) {
    return keys.use(key);
  }

  @Override
  public void putIdempotencyKey(String key, JobStore.KeyUse use, Instant usedAt) {
    keys.put(key, use, usedAt);
  }

  @Override
  public DependencyStore.Writer dependencies() {
    return dependencies;
  }

  @Override
  public NoteStore.Writer notes() {
    return inputs;
  }

  @Override
  public StepOperationStore stepOperations() {
    return new StepOperationTable(session, dependencies);
  }

  @Override
  public QueueStore.Writer queues() {
    return queues;
  }

  @Override
  public List<Attempt> lastAttempts(long job, Instant due, int limit) {
    return history.lastAttempts(job, due, limit);
  }

  @Override
  public LeaseStore.Writer leases() {
    return leases;
  }

  @Override
  public JobStore.Purged purge(
      Instant before,
      Instant keysBefore,
      int limit,
      Predicate<Job> isPinned,
      Predicate<Job> leavesDeclarationMarker,
      JobStore.Sweep sweep) {
    return purge.run(before, keysBefore, limit, isPinned, leavesDeclarationMarker, sweep);
  }
}
