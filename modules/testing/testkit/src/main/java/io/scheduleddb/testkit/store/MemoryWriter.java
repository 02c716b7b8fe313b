package io.scheduleddb.testkit.store;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.LeaseStore;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.NotificationStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.api.store.RedeliveryStore;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.api.store.StatisticsStore;
import io.scheduleddb.api.store.StepOperationStore;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.api.store.UniqueKeyStore;
import io.scheduleddb.testkit.store.Tables.Ending;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import io.scheduleddb.testkit.store.Tables.Try;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The writer of one transaction.
final class MemoryWriter implements JobStore.Writer {
  private final Tables tables;
  private final List<MapChange<?, ?>> changes;
  private boolean closed;

  MemoryWriter(Tables tables, List<MapChange<?, ?>> changes) {
    this.tables = tables;
    this.changes = changes;
  }

  /// Ends the transaction.
  void close() {
    closed = true;
  }

  private Tables tables() {
    Invariant.check(!closed, "a writer outside of its transaction", this);
    return tables;
  }

  /// Puts a value, or removes the key if the value is null.
  <K, V> void set(Map<K, V> table, K key, @Nullable V value) {
    changes.add(MapChange.make(table, key, value));
  }

  @Override
  public CalendarStore.Writer calendars() {
    return new MemoryCalendars(tables(), this);
  }

  @Override
  public ApiKeyStore.Writer apiKeys() {
    return new MemoryApiKeys(tables(), this);
  }

  @Override
  public SecretStore.Writer secrets() {
    return new MemorySecrets(tables(), this);
  }

  @Override
  public EarlyPurgeStore.Writer earlyPurge() {
    return new MemoryEarlyPurge(tables(), this);
  }

  @Override
  public UniqueKeyStore.Writer uniqueKeys() {
    return new MemoryUniqueKeys(tables(), this);
  }

  @Override
  public RecordUsageStore.Writer recordUsage() {
    return new MemoryRecordUsage(tables(), this);
  }

  @Override
  public StatisticsStore.Writer statistics() {
    return new MemoryStatistics(tables(), this);
  }

  @Override
  public MemoryPastSpecs pastSpecs() {
    return new MemoryPastSpecs(tables(), this);
  }

  @Override
  public HealthStore.Writer health() {
    return new MemoryIncidents(tables(), this);
  }

  @Override
  public NotificationStore.Writer notifications() {
    return new MemoryNotifications(tables(), this);
  }

  @Override
  public List<Attempt> lastAttempts(long job, Instant due, int limit) {
    return tables().lastAttempts(job, due, limit);
  }

  @Override
  public LeaseStore.Writer leases() {
    return new MemoryLeases(tables(), this);
  }

  @Override
  public AuditStore.Writer audit() {
    return new MemoryAudit(tables(), this);
  }

  @Override
  public void applied(LogPosition position) {
    set(tables().applied, Tables.ONLY, position);
  }

  @Override
  public long upgradedThrough() {
    return tables().jobUpgrade.getOrDefault(Tables.ONLY, 0L);
  }

  @Override
  public void setUpgradedThrough(long job) {
    set(tables().jobUpgrade, Tables.ONLY, job);
  }

  @Override
  public DeliveryState deliveryState() {
    return tables().deliveryState();
  }

  @Override
  public void put(DeliveryState state) {
    set(tables().deliveryState, Tables.ONLY, state);
  }

  @Override
  public WriteBudget writeBudget() {
    return tables().writeBudget();
  }

  @Override
  public StorageHold storageHold() {
    return tables().storageHold();
  }

  @Override
  public void put(WriteBudget budget, StorageHold hold) {
    set(tables().writeBudget, Tables.ONLY, budget);
    set(tables().storageHold, Tables.ONLY, hold);
  }

  @Override
  public void setZoneData(String zoneData) {
    set(tables().zoneData, Tables.ONLY, zoneData);
  }

  private void stampZoneData(long job) {
    set(tables.jobZoneData, job, tables.zoneData.get(Tables.ONLY));
  }

  @Override
  public NamespaceStore.Writer namespaces() {
    return new MemoryNamespaces(tables(), this);
  }

  @Override
  public long nextNumber(NamespaceName namespace) {
    String key = namespace.isDefault() ? Tables.ONLY : namespace.value();
    long number = Objects.requireNonNull(tables().numbers.get(key)) + 1;
    set(tables.numbers, key, number);
    return number;
  }

  @Override
  public @Nullable Job job(JobId id) {
    return tables().job(id);
  }

  @Override
  public @Nullable Job job(long number) {
    return tables().jobs.get(number);
  }

  @Override
  public void insert(Job job, @Nullable String fingerprint) {
    boolean isNew = !tables().jobs.containsKey(job.number()) && tables.job(job.id()) == null;
    Invariant.check(isNew, "a new job", job);
    set(tables.jobs, job.number(), job);
    set(tables.ids, job.id().value(), job.number());
    set(tables.prints, job.number(), fingerprint);
    stampZoneData(job.number());
  }

  @Override
  public @Nullable String fingerprint(long number) {
    return tables().prints.get(number);
  }

  @Override
  public void update(Job before, Job after) {
    Invariant.check(
        before.equals(tables().jobs.get(before.number())), "what the store holds now", before);
    set(tables.jobs, after.number(), after);
    if (!Objects.equals(before.nextDue(), after.nextDue())) {
      stampZoneData(after.number());
    }
  }

  @Override
  public void replace(Job before, Job after, @Nullable String fingerprint) {
    update(before, after);
    if (!before.spec().exclude().calendars().isEmpty()) {
      set(tables.behind, after.number(), null);
    }
    set(tables.prints, after.number(), fingerprint);
  }

  @Override
  public void delete(Job job) {
    forget(job);
    set(tables.deleted, job.number(), true);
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
    dependencies().removeAll(job.number());
    set(tables.jobs, job.number(), null);
    set(tables.ids, job.id().value(), null);
    set(tables.prints, job.number(), null);
    set(tables.behind, job.number(), null);
    set(tables.jobZoneData, job.number(), null);
  }

  /// Removes what a job needs only for its executions.
  private void release(Job job) {
    uniqueKeys().release(job.number());
    entries(job.number()).forEach(this::remove);
    List.copyOf(Tables.of(job.number(), tables.tickets).keySet())
        .forEach(execution -> set(tables.tickets, execution, null));
    List.copyOf(Tables.of(job.number(), tables.leases).keySet())
        .forEach(execution -> set(tables.leases, execution, null));
    set(tables.pastSpecs, job.number(), null);
  }

  @Override
  public void put(SlotEntry entry) {
    ExecutionKey execution = ExecutionKey.of(entry);
    Invariant.check(!tables().pending.containsKey(execution), "one entry for an occurrence", entry);
    set(tables.entries, entry, entry);
    set(tables.pending, execution, entry);
  }

  @Override
  public boolean remove(SlotEntry entry) {
    boolean there = entry.equals(tables().entries.get(entry));
    if (there) {
      set(tables.entries, entry, null);
      set(tables.pending, ExecutionKey.of(entry), null);
    }
    return there;
  }

  @Override
  public @Nullable SlotEntry entry(long job, Instant due) {
    return tables().pending.get(new ExecutionKey(job, due));
  }

  @Override
  public List<SlotEntry> entries(long job) {
    return List.copyOf(Tables.of(job, tables().pending).values());
  }

  @Override
  public @Nullable SlotEntry nextRetry(long job) {
    return tables.nextRetry(job);
  }

  @Override
  public boolean hasOpenExecutions(long job, int count) {
    return entries(job).stream()
            .filter(entry -> !entry.cause().origin().isRedeliveryOrBackfill())
            .count()
        >= count;
  }

  @Override
  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    return tables().entries(job, filter, limit);
  }

  @Override
  public boolean hasEntries(long slot) {
    return !tables().slots(slot, slot).isEmpty();
  }

  @Override
  public @Nullable Grant grant(long slot) {
    return tables().grants.get(slot);
  }

  @Override
  public void put(Grant grant) {
    set(tables().grants, grant.slot(), grant);
  }

  @Override
  public void removeGrant(long slot) {
    set(tables().grants, slot, null);
    for (Tables.Claim claim : List.copyOf(tables.claims.keySet())) {
      if (claim.slot() == slot) {
        set(tables.claims, claim, null);
      }
    }
  }

  @Override
  public void claim(SlotEntry entry, long fence) {
    Tables.Claim claim = Tables.Claim.of(entry);
    set(tables().claims, claim, tables.claims.getOrDefault(claim, fence));
  }

  @Override
  public boolean isClaimed(SlotEntry entry) {
    return tables.claims.containsKey(Tables.Claim.of(entry));
  }

  @Override
  public void relinquishGrants(long epoch) {
    for (Grant grant : List.copyOf(tables().grants.values())) {
      if (grant.epoch() == epoch && grant.uncertainUntil() == null) {
        removeGrant(grant.slot());
      } else if (grant.epoch() == epoch) {
        put(grant.relinquished());
      }
    }
  }

  @Override
  public void record(long job, Instant due, Attempt attempt) {
    Duration lateness = Duration.ofMillis(attempt.lateness().toMillis());
    set(
        tables().attempts,
        new Try(new ExecutionKey(job, due), attempt.number()),
        new Attempt(
            attempt.number(),
            attempt.node(),
            attempt.fence(),
            lateness,
            attempt.result(),
            attempt.waited(),
            attempt.worker(),
            attempt.diagnostics()));
  }

  @Override
  public void removeAttempts(long job, Instant due, int first, int last) {
    for (int number = first; number <= last; number++) {
      Try key = new Try(new ExecutionKey(job, due), number);
      if (tables().attempts.containsKey(key)) {
        set(tables().attempts, key, null);
      }
    }
  }

  @Override
  public boolean record(
      long job, Instant due, Outcome outcome, Instant recordedAt, @Nullable String reason) {
    return record(new SlotEntry(0, due, job, due, 1), outcome, recordedAt, reason);
  }

  @Override
  public boolean record(
      SlotEntry entry, Outcome outcome, Instant recordedAt, @Nullable String reason) {
    ExecutionKey execution = ExecutionKey.of(entry);
    boolean first = !tables().history.containsKey(execution);
    if (first) {
      SlotEntry.Origin origin = entry.cause().origin();
      set(tables.history, execution, new Ending(outcome, recordedAt, reason, origin));
      if (recordedAt.isBefore(tables.earliestOutcome)) {
        tables.earliestOutcome = recordedAt;
      }
    }
    return first;
  }

  @Override
  public List<Instant> completedAfter(long job, Instant after, int limit) {
    return MemoryRedeliveries.completedAfter(tables(), job, after, limit);
  }

  @Override
  public @Nullable Outcome outcome(long job, Instant due) {
    Ending ending = tables().history.get(new ExecutionKey(job, due));
    return ending == null ? null : ending.outcome();
  }

  @Override
  public RedeliveryStore redeliveries() {
    return new MemoryRedeliveries(tables(), this);
  }

  @Override
  public JobStore.@Nullable KeyUse idempotencyKey(String key) {
    Tables.Key found = tables().keys.get(key);
    return found == null ? null : found.use();
  }

  @Override
  public void putIdempotencyKey(String key, JobStore.KeyUse use, Instant usedAt) {
    set(tables().keys, key, new Tables.Key(use, usedAt));
  }

  @Override
  public MemoryDependencies dependencies() {
    return new MemoryDependencies(tables(), this);
  }

  @Override
  public NoteStore.Writer notes() {
    return new MemoryNotes(tables().dependencies, this);
  }

  @Override
  public StepOperationStore stepOperations() {
    return new MemoryStepOperations(tables(), dependencies());
  }

  @Override
  public QueueStore.Writer queues() {
    return new MemoryQueues(tables(), this);
  }

  @Override
  public JobStore.Purged purge(
      Instant before,
      Instant keysBefore,
      int limit,
      Predicate<Job> isPinned,
      Predicate<Job> leavesDeclarationMarker,
      JobStore.Sweep sweep) {
    return new MemoryPurge(tables(), this, limit)
        .run(before, keysBefore, isPinned, leavesDeclarationMarker, sweep);
  }
}
