package io.scheduleddb.testkit.store;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.QuotaWait;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.step.WaitDeadline;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.HandlerRollupKey;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.api.store.TurnStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The content of an in-memory store. All values are immutable, so undoing a transaction's
/// [MapChange]s rolls it back completely. Add every new map to [#all].
final class Tables {
  /// The only key in each map that holds a single value.
  static final String ONLY = "";

  final NavigableMap<String, LogPosition> applied = new TreeMap<>(Map.of(ONLY, LogPosition.START));
  final NavigableMap<String, Long> numbers = new TreeMap<>(Map.of(ONLY, 0L));
  final NavigableMap<Long, Job> jobs = new TreeMap<>();
  final NavigableMap<String, Long> ids = new TreeMap<>();
  final NavigableMap<Long, String> prints = new TreeMap<>();
  final NavigableMap<Long, Boolean> deleted = new TreeMap<>();
  final NavigableMap<SlotEntry, SlotEntry> entries = new TreeMap<>();
  final NavigableMap<ExecutionKey, SlotEntry> pending = new TreeMap<>();
  final NavigableMap<Long, Grant> grants = new TreeMap<>();
  final NavigableMap<Claim, Long> claims = new TreeMap<>();
  final NavigableMap<ExecutionKey, Ending> history = new TreeMap<>();
  final NavigableMap<Try, Attempt> attempts = new TreeMap<>();
  final NavigableMap<String, Key> keys = new TreeMap<>();
  final NavigableMap<String, Calendar> calendars = new TreeMap<>();
  final NavigableMap<String, ApiKey> apiKeys = new TreeMap<>();
  final NavigableMap<String, Secret> secrets = new TreeMap<>();
  final NavigableMap<Long, AuditRecord> audit = new TreeMap<>();
  final NavigableMap<String, Namespace> namespaces = new TreeMap<>();
  final NavigableMap<String, Long> nextCreates = new TreeMap<>();
  final NavigableMap<String, CalendarStore.Change> changes = new TreeMap<>();
  final NavigableMap<Long, Boolean> behind = new TreeMap<>();
  final NavigableMap<String, Queue> queues = new TreeMap<>();
  final NavigableMap<String, Long> starts = new TreeMap<>();
  final NavigableMap<String, Instant> holds = new TreeMap<>();
  final NavigableMap<String, TurnStore.QueueState> queueStates = new TreeMap<>();
  final NavigableMap<String, TurnStore.KeyLimit> keyLimits = new TreeMap<>();
  final NavigableMap<String, QuotaWait> quotaWaits = new TreeMap<>();
  final NavigableMap<ExecutionKey, QueueTicket> tickets = new TreeMap<>();
  final NavigableMap<ExecutionKey, StoredLease> leases = new TreeMap<>();
  final NavigableMap<ExecutionKey, WaitDeadline> waitDeadlines = new TreeMap<>();
  final NavigableMap<String, String> leaseKey = new TreeMap<>();
  final NavigableMap<String, Long> leaseStarts = new TreeMap<>();
  final NavigableMap<Notification.Place, Notification> notifications =
      new TreeMap<>(MemoryNotifications.ORDER);
  final NavigableMap<String, JobNotifications> notificationDefaults = new TreeMap<>();
  final NavigableMap<String, Incident> incidents = new TreeMap<>();
  final NavigableMap<String, Instant> backlogReports = new TreeMap<>();
  final NavigableMap<String, Boolean> newCluster = new TreeMap<>();
  final NavigableMap<String, MemoryEarlyPurge.RetryMark> retryMarks = new TreeMap<>();
  final NavigableMap<String, Long> uniqueKeys = new TreeMap<>();
  final NavigableMap<String, AuditStore.Settings> auditSettings = new TreeMap<>();
  final NavigableMap<String, AuditStore.Pending> auditSummaries = new TreeMap<>();
  final NavigableMap<String, Boolean> metered = new TreeMap<>();
  final NavigableMap<String, MemoryRecordUsage.Sum> recordUsage = new TreeMap<>();
  final NavigableMap<String, Instant> purgeMarks = new TreeMap<>();
  final NavigableMap<MemoryStatistics.RollupKey, ExecutionTotals> rollups =
      new TreeMap<>(MemoryStatistics.RollupKey.ORDER);
  final NavigableMap<HandlerRollupKey, ExecutionTotals> handlerRollups =
      new TreeMap<>(MemoryHandlerRollups.ORDER);
  final NavigableMap<Long, List<MemoryPastSpecs.PastSpec>> pastSpecs = new TreeMap<>();
  final NavigableMap<String, Long> pastSpecStart = new TreeMap<>();
  final NavigableMap<String, String> zoneData = new TreeMap<>();
  final NavigableMap<String, DeliveryState> deliveryState = new TreeMap<>();
  final NavigableMap<String, Long> jobUpgrade = new TreeMap<>();
  final NavigableMap<String, WriteBudget> writeBudget = new TreeMap<>();
  final NavigableMap<String, StorageHold> storageHold = new TreeMap<>();
  final NavigableMap<Long, String> jobZoneData = new TreeMap<>();

  final DependencyTables dependencies = new DependencyTables(jobs, ids);

  /// Caches the size of each spec, because computing a size encodes the spec. The cache is not part
  /// of the store's content.
  private final IdentityHashMap<JobSpec, Long> sizes = new IdentityHashMap<>();

  /// No outcome was recorded before this time, so most purges can skip the history. It never rises,
  /// and is not part of the store's content.
  Instant earliestOutcome = Instant.MAX;

  /// An execution of a job.
  record ExecutionKey(long job, Instant due) implements Comparable<ExecutionKey> {
    static ExecutionKey of(SlotEntry entry) {
      return new ExecutionKey(entry.job(), entry.due());
    }

    @Override
    public int compareTo(ExecutionKey other) {
      int order = Long.compare(job, other.job);
      return order != 0 ? order : due.compareTo(other.due);
    }
  }

  /// An attempt of an execution.
  record Try(ExecutionKey execution, int number) implements Comparable<Try> {
    @Override
    public int compareTo(Try other) {
      int order = execution.compareTo(other.execution);
      return order != 0 ? order : Integer.compare(number, other.number);
    }
  }

  /// A claimed attempt.
  record Claim(long slot, Try attempt) implements Comparable<Claim> {
    static Claim of(SlotEntry entry) {
      return new Claim(entry.slot(), new Try(ExecutionKey.of(entry), entry.attempt()));
    }

    @Override
    public int compareTo(Claim other) {
      int order = Long.compare(slot, other.slot);
      return order != 0 ? order : attempt.compareTo(other.attempt);
    }
  }

  /// How an execution ended.
  record Ending(
      Outcome outcome, Instant recordedAt, @Nullable String reason, SlotEntry.Origin origin) {}

  /// The record of an idempotency key.
  record Key(KeyUse use, Instant usedAt) {}

  private List<NavigableMap<?, ?>> all() {
    return List.of(
        applied,
        numbers,
        jobs,
        ids,
        prints,
        deleted,
        entries,
        pending,
        grants,
        claims,
        history,
        attempts,
        keys,
        calendars,
        apiKeys,
        secrets,
        audit,
        namespaces,
        nextCreates,
        changes,
        behind,
        queues,
        starts,
        holds,
        queueStates,
        keyLimits,
        quotaWaits,
        tickets,
        dependencies.edges,
        dependencies.positions,
        dependencies.marks,
        dependencies.runs,
        dependencies.signals,
        dependencies.inputs,
        leases,
        leaseKey,
        leaseStarts,
        waitDeadlines,
        notifications,
        notificationDefaults,
        incidents,
        backlogReports,
        newCluster,
        purgeMarks,
        retryMarks,
        uniqueKeys,
        auditSettings,
        auditSummaries,
        metered,
        recordUsage,
        rollups,
        handlerRollups,
        pastSpecs,
        pastSpecStart,
        zoneData,
        deliveryState,
        jobUpgrade,
        writeBudget,
        storageHold,
        jobZoneData);
  }

  long size(JobSpec spec) {
    return sizes.computeIfAbsent(spec, StoredSize::of);
  }

  WriteBudget writeBudget() {
    return writeBudget.getOrDefault(ONLY, WriteBudget.UNLIMITED);
  }

  StorageHold storageHold() {
    return storageHold.getOrDefault(ONLY, StorageHold.NONE);
  }

  DeliveryState deliveryState() {
    return deliveryState.getOrDefault(ONLY, DeliveryState.initial());
  }

  @Nullable SlotEntry nextRetry(long job) {
    return of(job, pending).values().stream()
        .filter(entry -> !entry.isFirst())
        .filter(entry ->
            Stream.ofNullable(leases.get(new ExecutionKey(job, entry.due())))
                .noneMatch(StoredLease::isSuspended))
        .min(Comparator.naturalOrder())
        .orElse(null);
  }

  /// Returns whether a job meets every condition of a filter.
  boolean matches(JobFilter filter, Job job) {
    Job after = filter.after() == null ? null : job(filter.after());
    return filter.shows(
            job,
            () -> nextRetry(job.number()) != null,
            () -> MemoryHistory.lastWorker(this, job.number()))
        && (filter.after() == null
            || dependencies.predecessors(job.number()).stream()
                .anyMatch(edge -> after != null && edge.predecessor() == after.number()));
  }

  @Nullable Job job(JobId id) {
    Long number = ids.get(id.value());
    return number == null ? null : jobs.get(number);
  }

  /// Returns the entries of the slots from `from` to `to`, inclusive.
  NavigableMap<SlotEntry, SlotEntry> slots(long from, long to) {
    NavigableMap<SlotEntry, SlotEntry> tail = entries.tailMap(before(from), true);
    return to == Long.MAX_VALUE ? tail : tail.headMap(before(to + 1), false);
  }

  /// Returns a key that sorts before every entry of a slot.
  static SlotEntry before(long slot) {
    return new SlotEntry(slot, Instant.MIN, Long.MIN_VALUE, Instant.MIN, 0);
  }

  /// Returns the rows of `table` that belong to `job`.
  static <V> NavigableMap<ExecutionKey, V> of(long job, NavigableMap<ExecutionKey, V> table) {
    return table.subMap(
        new ExecutionKey(job, Instant.MIN), true, new ExecutionKey(job, Instant.MAX), true);
  }

  /// Returns the attempts of a job's executions that are due from `from` to `to`, inclusive.
  NavigableMap<Try, Attempt> attempts(long job, Instant from, Instant to) {
    return attempts.subMap(
        new Try(new ExecutionKey(job, from), 0),
        true,
        new Try(new ExecutionKey(job, to), Integer.MAX_VALUE),
        true);
  }

  Tables copy() {
    Tables copy = new Tables();
    copy.earliestOutcome = earliestOutcome;
    List<NavigableMap<?, ?>> from = all();
    List<NavigableMap<?, ?>> to = copy.all();
    for (int i = 0; i < from.size(); i++) {
      copy(from.get(i), to.get(i));
    }
    return copy;
  }

  /// The cast is safe, because both maps are the same field of two instances.
  @SuppressWarnings("unchecked")
  private static <K, V> void copy(NavigableMap<K, V> from, NavigableMap<?, ?> to) {
    ((NavigableMap<K, V>) to).putAll(from);
  }

  /// Returns a hash that is comparable only within one process. Hashing the serialized content
  /// would be too slow.
  String hash() {
    return Integer.toHexString(all().hashCode());
  }

  List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    return of(job, pending).values().stream()
        .filter(entry -> isIn(filter.due(), entry.due()))
        .filter(entry ->
            entry.state() instanceof ExecutionState.Untimed state
                ? filter.states().contains(state)
                : isIn(filter.starts(), entry.at()))
        .filter(entry -> !filter.regularOnly() || !entry.cause().origin().isRedeliveryOrBackfill())
        .limit(limit)
        .toList();
  }

  private static boolean isIn(OpenExecutions.Range range, Instant time) {
    return range.first() <= time.toEpochMilli() && time.toEpochMilli() <= range.last();
  }

  List<Attempt> lastAttempts(long job, Instant due, int limit) {
    return attempts(job, due, due).descendingMap().values().stream()
        .limit(limit)
        .toList()
        .reversed();
  }
}
