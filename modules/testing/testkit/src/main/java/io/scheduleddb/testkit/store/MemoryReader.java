package io.scheduleddb.testkit.store;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState.Timed;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.ApiKeyStore;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.DependencyStore;
import io.scheduleddb.api.store.EarlyPurgeStore;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.DueJob;
import io.scheduleddb.api.store.JobStore.SlotLoad;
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
import io.scheduleddb.testkit.store.Tables.Ending;
import io.scheduleddb.testkit.store.Tables.ExecutionKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Reads the committed state.
final class MemoryReader implements JobStore.Reader {
  private final MemoryJobStore store;

  MemoryReader(MemoryJobStore store) {
    this.store = store;
  }

  static LogPosition applied(Tables tables) {
    return Objects.requireNonNull(tables.applied.get(Tables.ONLY));
  }

  @Override
  public AuditStore.Reader audit() {
    return new MemoryAudit.Committed(store);
  }

  @Override
  public EarlyPurgeStore.Reader earlyPurge() {
    return new MemoryEarlyPurge.Committed(store);
  }

  @Override
  public UniqueKeyStore.Reader uniqueKeys() {
    return (namespace, key) ->
        store.committed(tables -> tables.uniqueKeys.get(namespace + "/" + key));
  }

  @Override
  public RecordUsageStore.Reader recordUsage() {
    return namespace -> store.committed(tables -> MemoryRecordUsage.bytes(tables, namespace));
  }

  @Override
  public StatisticsStore.Reader statistics() {
    return new MemoryStatistics.Committed(store);
  }

  @Override
  public PastSpecStore.Reader pastSpecs() {
    return new MemoryPastSpecs.Committed(store);
  }

  @Override
  public OpenExecutionStore openExecutions() {
    return new MemoryOpenExecutions(store);
  }

  @Override
  public HealthStore.Reader health() {
    return new MemoryHealth(store);
  }

  @Override
  public NotificationStore.Reader notifications() {
    return new MemoryNotifications.Committed(store);
  }

  @Override
  public NamespaceStore.Reader namespaces() {
    return new MemoryNamespaces.Committed(store);
  }

  @Override
  public SecretStore.Reader secrets() {
    return new MemorySecrets.Committed(store);
  }

  @Override
  public ApiKeyStore.Reader apiKeys() {
    return new MemoryApiKeys.Committed(store);
  }

  @Override
  public CalendarStore.Reader calendars() {
    return new MemoryCalendars.Committed(store);
  }

  @Override
  public @Nullable Job job(JobId id) {
    return store.committed(tables -> tables.job(id));
  }

  @Override
  public @Nullable Job job(long number) {
    return store.committed(tables -> tables.jobs.get(number));
  }

  @Override
  public JobStore.@Nullable KeyUse idempotencyKey(String key) {
    Tables.Key found = store.committed(tables -> tables.keys.get(key));
    return found == null ? null : found.use();
  }

  @Override
  public List<Job> jobs(JobFilter filter, long after, int limit) {
    return store.committed(tables ->
        jobsAfter(tables.jobs, after, filter.newestFirst()).values().stream()
            .filter(job -> tables.matches(filter, job))
            .limit(limit)
            .toList());
  }

  private static NavigableMap<Long, Job> jobsAfter(
      NavigableMap<Long, Job> jobs, long after, boolean down) {
    return down
        ? jobs.headMap(after == 0 ? Long.MAX_VALUE : after, false).descendingMap()
        : jobs.tailMap(after, false);
  }

  @Override
  public List<JobStore.ZonedJob> zoned(long after, long last, int limit) {
    return store.committed(tables ->
        tables.jobs.subMap(after, false, last, true).values().stream()
            .filter(job -> !job.status().isFinal() && isZoned(job.spec().schedule().zone()))
            .limit(limit)
            .map(job -> new JobStore.ZonedJob(job.bare(), tables.jobZoneData.get(job.number())))
            .toList());
  }

  private static boolean isZoned(@Nullable String zone) {
    return zone != null && !zone.equals("UTC");
  }

  @Override
  public List<Execution> executions(long job, @Nullable Instant before, int limit) {
    return store.committed(tables -> MemoryExecutions.of(tables, job, before, limit));
  }

  @Override
  public List<Attempt> lastAttempts(long job, Instant due, int limit) {
    return store.committed(tables -> tables.lastAttempts(job, due, limit));
  }

  private static Optional<JobStore.PauseEnd> end(Job job) {
    return Optional.ofNullable(job.pause())
        .filter(Pause::ends)
        .map(pause -> new JobStore.PauseEnd(job.id(), job.number(), pause.until()));
  }

  @Override
  public List<JobStore.PauseEnd> pauseEnds(Front front) {
    return store.committed(tables ->
        tables.jobs.values().stream()
            .filter(job -> job.status() == JobStatus.PAUSED)
            .flatMap(job -> end(job).stream())
            .filter(end -> front.has(end.number(), end.until()))
            .sorted(Comparator.comparing(JobStore.PauseEnd::until))
            .limit(front.limit())
            .toList());
  }

  @Override
  public HistoryEntry.Page settled(
      HistoryEntry.Filter filter, HistoryEntry.@Nullable Place after, int limit, long maxBytes) {
    return store.committed(tables -> MemoryHistory.page(tables, filter, after, limit));
  }

  @Override
  public List<DueJob> due(long slot, @Nullable SlotEntry after, int limit, long maxBytes) {
    return store.committed(tables -> due(tables, slot, after, limit, maxBytes));
  }

  private static List<DueJob> due(
      Tables tables, long slot, @Nullable SlotEntry after, int limit, long maxBytes) {
    List<DueJob> page = new ArrayList<>();
    long bytes = 0;
    SlotEntry from = after == null ? Tables.before(slot) : after;
    for (SlotEntry entry : tables.entries.tailMap(from, false).values()) {
      Job job = Objects.requireNonNull(tables.jobs.get(entry.job()), "an entry without its job");
      String url = job.spec().target().url();
      bytes += job.spec().length() - (url == null ? 0 : url.length());
      boolean full = page.size() == limit || (bytes > maxBytes && !page.isEmpty());
      if (entry.slot() != slot || full) {
        break;
      }
      page.add(new DueJob(entry, job));
    }
    return page;
  }

  @Override
  public int count(JobFilter filter, int most) {
    return store.committed(tables ->
        (int)
            tables.jobs.values().stream()
                .filter(job -> tables.matches(filter, job))
                .limit(most)
                .count());
  }

  @Override
  public List<DueJob> upcomingEntries(SlotEntry after, int limit, long maxBytes) {
    return store.committed(tables ->
        tables.entries.tailMap(after, false).values().stream()
            .filter(entry -> place(entry).compareTo(place(after)) > 0)
            .limit(limit)
            .map(entry -> new DueJob(entry, Objects.requireNonNull(tables.jobs.get(entry.job()))))
            .toList());
  }

  /// Returns the entry's position, without its attempt number.
  private static SlotEntry place(SlotEntry entry) {
    return new SlotEntry(entry.slot(), entry.at(), entry.job(), entry.due(), 0);
  }

  @Override
  public long upgradedThrough() {
    return store.committed(tables -> tables.jobUpgrade.getOrDefault(Tables.ONLY, 0L));
  }

  @Override
  public DeliveryState deliveryState() {
    return store.committed(Tables::deliveryState);
  }

  @Override
  public WriteBudget writeBudget() {
    return store.committed(Tables::writeBudget);
  }

  @Override
  public StorageHold storageHold() {
    return store.committed(Tables::storageHold);
  }

  @Override
  public @Nullable String fingerprint(long number) {
    return store.<@Nullable String>committed(tables -> tables.prints.get(number));
  }

  @Override
  public @Nullable SlotEntry nextRetry(long job) {
    return store.<@Nullable SlotEntry>committed(tables -> tables.nextRetry(job));
  }

  @Override
  public List<SlotEntry> entries(long job, OpenExecutions.Filter filter, int limit) {
    return store.committed(tables -> tables.entries(job, filter, limit));
  }

  @Override
  public List<SlotEntry> entries(long job) {
    return store.committed(tables -> List.copyOf(Tables.of(job, tables.pending).values()));
  }

  @Override
  public List<Instant> completedAfter(long job, Instant after, int limit) {
    return store.committed(tables -> MemoryRedeliveries.completedAfter(tables, job, after, limit));
  }

  @Override
  public @Nullable Outcome outcome(long job, Instant due) {
    return store.committed(tables -> {
      Ending ending = tables.history.get(new ExecutionKey(job, due));
      return ending == null ? null : ending.outcome();
    });
  }

  @Override
  public boolean hasOpenExecutionBefore(long job, Instant due) {
    return open(
        job,
        entry ->
            entry.state() != HELD && !isRedeliveryOrBackfill(entry) && entry.due().isBefore(due));
  }

  @Override
  public boolean hasOpenExecutionsBefore(long job, Instant due, int count) {
    return entries(job).stream()
            .filter(entry -> !isRedeliveryOrBackfill(entry) && entry.due().isBefore(due))
            .count()
        >= count;
  }

  @Override
  public boolean hasOpenExecutions(long job, int count) {
    return hasOpenExecutionsBefore(job, Instant.MAX, count);
  }

  @Override
  public int countRedeliveries(long job, int limit) {
    return (int)
        entries(job).stream().filter(MemoryReader::isRedeliveryOrBackfill).limit(limit).count();
  }

  @Override
  public @Nullable QueueTicket ticket(long job, Instant due) {
    return store.<@Nullable QueueTicket>committed(
        tables -> tables.tickets.get(new ExecutionKey(job, due)));
  }

  @Override
  public @Nullable Grant grant(long slot) {
    return store.<@Nullable Grant>committed(tables -> tables.grants.get(slot));
  }

  @Override
  public boolean hasPrecedence(long job, Instant due, Instant now) {
    return open(
        job,
        entry ->
            isRedeliveryOrBackfill(entry)
                ? entry.due().isBefore(due)
                    && (entry.state() instanceof Timed || entry.state() == LEASED)
                : !entry.at().isAfter(now) || entry.state() == LEASED);
  }

  private boolean open(long job, Predicate<SlotEntry> which) {
    return store.committed(
        tables -> Tables.of(job, tables.pending).values().stream().anyMatch(which));
  }

  private static boolean isRedeliveryOrBackfill(SlotEntry entry) {
    return entry.cause().origin().isRedeliveryOrBackfill();
  }

  @Override
  public LeaseStore.Reader leases() {
    return new MemoryLeaseReader(store);
  }

  @Override
  public DependencyStore.Reader dependencies() {
    return new MemoryDependencyReader(store);
  }

  @Override
  public NoteStore.Reader notes() {
    return new MemoryNoteReader(store);
  }

  @Override
  public QueueStore.Reader queues() {
    return new MemoryQueueReader(store);
  }

  @Override
  public List<SlotLoad> slots(long from, long to, int limit) {
    return store.committed(tables -> {
      TreeMap<Long, Long> loads = new TreeMap<>();
      for (SlotEntry entry : tables.slots(from, to).values()) {
        loads.merge(entry.slot(), 1L, Long::sum);
        if (loads.size() > limit) {
          break;
        }
      }
      return loads.entrySet().stream()
          .limit(limit)
          .map(load -> new SlotLoad(load.getKey(), load.getValue()))
          .toList();
    });
  }

  @Override
  public @Nullable Long claimFence(SlotEntry entry) {
    return store.committed(tables -> tables.claims.get(Tables.Claim.of(entry)));
  }

  @Override
  public List<Grant> grants() {
    return store.committed(tables -> List.copyOf(tables.grants.values()));
  }

  @Override
  public Map<JobStatus, Long> counts() {
    Map<JobStatus, Long> counts = new EnumMap<>(JobStatus.class);
    for (JobStatus status : JobStatus.values()) {
      counts.put(status, 0L);
    }
    store.committed(tables -> {
      tables.jobs.values().stream()
          .filter(job -> !job.isDeclarationMarker())
          .forEach(job -> counts.merge(job.status(), 1L, Long::sum));
      return true;
    });
    return counts;
  }

  @Override
  public long entries(long from, long to, int limit) {
    return store.committed(tables -> Math.min(limit, tables.slots(from, to).size()));
  }

  @Override
  public long startableEntries(long from, long to, int limit) {
    List<SlotEntry> entries =
        store.committed(tables -> tables.slots(from, to).values().stream().limit(limit).toList());
    return entries.stream()
        .filter(entry ->
            entry.cause().overlap() != Policies.Overlap.QUEUE
                || !entry.isFirst()
                || !hasOpenExecutionBefore(entry.job(), entry.due()))
        .count();
  }

  /// Reports rows instead of bytes.
  @Override
  public JobStore.Size size() {
    int rows = store.<Integer>committed(tables -> tables.jobs.size() + tables.entries.size());
    return new JobStore.Size(1L + rows, 1L + store.unsafe());
  }

  @Override
  public boolean hasCompletedSince(long job, Instant due) {
    return store.committed(tables -> MemoryRedeliveries.hasCompletedSince(tables, job, due));
  }
}
