package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.step.StepOperation;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Port for storing jobs, slot entries, grants and the history.
///
/// There is one writer at a time. Readers run concurrently on any thread, and each call sees a
/// consistent state. A storage failure causes an unchecked exception, and the caller must then
/// terminate the process.
public interface JobStore extends AutoCloseable {

  /// Returns the log position set by the last committed transaction.
  LogPosition applied();

  /// Runs `work` in one transaction, which commits if `work` returns and rolls back if `work`
  /// throws. Until the next [#checkpoint], a power loss may undo the latest transactions, but never
  /// only part of a transaction. Undone transactions are replayed from the log.
  <R> R write(Function<Writer, R> work);

  /// Returns the read operations.
  Reader reader();

  /// Makes all committed transactions durable against power loss, and returns their log position.
  LogPosition checkpoint();

  /// Writes and syncs a consistent copy of the store to the new file `file`, and returns its log
  /// position. Takes time proportional to the size of the store, but blocks neither the writer nor
  /// readers. Thread-safe.
  LogPosition copyTo(Path file);

  /// Replaces the store's content with a copy that [#copyTo] made on any node. `file` is moved. If
  /// `file` isn't a valid store of this or an earlier version, this method throws an unchecked
  /// exception and changes nothing.
  ///
  /// Waits for running reads and blocks new ones. A crash at any point leaves either the old or the
  /// new content. The caller must prevent concurrent writes.
  void replaceWith(Path file);

  /// Takes an immediate snapshot of the content. The caller must prevent writes during this call,
  /// and should close the snapshot promptly.
  FrozenState freeze();

  @Override
  void close();

  /// The reads that the writer and the readers have in common. A rule that takes a view gives the
  /// same answer inside a transaction and on the committed state. A reader's calls are separate
  /// transactions, so such a rule must tolerate a row that disappears between two of them.
  interface View extends OpenExecutions.Source {
    @Nullable Job job(JobId id);

    @Nullable Job job(long number);

    /// Returns the fingerprint that was passed to [Writer#insert].
    @Nullable String fingerprint(long number);

    /// Returns what an idempotency key was used for, or null if it is unused.
    @Nullable KeyUse idempotencyKey(String key);

    /// Returns all pending attempts of a job, ordered by scheduled time.
    List<SlotEntry> entries(long job);

    /// Returns the job's pending retry that starts first, or null if it has none.
    @Nullable SlotEntry nextRetry(long job);

    /// Returns the outcome of an execution, or null if it has none yet.
    @Nullable Outcome outcome(long job, Instant due);

    /// Returns the scheduled times of the successes among a job's first `limit` finished executions
    /// after `after`, in order.
    List<Instant> completedAfter(long job, Instant after, int limit);

    /// Returns the recorded attempts of an execution, in order.
    default List<Attempt> attempts(long job, Instant due) {
      return lastAttempts(job, due, Integer.MAX_VALUE);
    }

    /// Returns up to `limit` of the latest attempts of an execution, in order.
    List<Attempt> lastAttempts(long job, Instant due, int limit);

    /// Returns whether deliveries are paused.
    DeliveryState deliveryState();

    /// Returns the job number up to which the jobs of earlier releases are upgraded; 0 at first.
    long upgradedThrough();

    WriteBudget writeBudget();

    StorageHold storageHold();

    /// Returns the pending attempt of an execution, or null.
    @Nullable SlotEntry entry(long job, Instant due);

    /// Returns whether a job has at least `count` open executions, without reading them.
    /// Redeliveries and backfills don't count.
    boolean hasOpenExecutions(long job, int count);

    @Nullable Grant grant(long slot);

    boolean isClaimed(SlotEntry entry);

    /// Returns the ticket of an execution, or null if it isn't queued.
    @Nullable QueueTicket ticket(long job, Instant due);

    /// Counts a job's open redeliveries and backfills, up to `limit`.
    int countRedeliveries(long job, int limit);

    default boolean isPending(StepOperation.Key key) {
      return dependencies().current(key.asSignal()) != null;
    }

    EarlyPurgeStore.View earlyPurge();

    UniqueKeyStore.Reader uniqueKeys();

    LeaseStore.View leases();

    DependencyStore.Reader dependencies();

    NoteStore.Reader notes();
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends View {
    CalendarStore.Writer calendars();

    ApiKeyStore.Writer apiKeys();

    SecretStore.Writer secrets();

    AuditStore.Writer audit();

    NotificationStore.Writer notifications();

    HealthStore.Writer health();

    @Override
    EarlyPurgeStore.Writer earlyPurge();

    @Override
    UniqueKeyStore.Writer uniqueKeys();

    RecordUsageStore.Writer recordUsage();

    StatisticsStore.Writer statistics();

    PastSpecStore.Writer pastSpecs();

    void put(DeliveryState state);

    void setUpgradedThrough(long job);

    void put(WriteBudget budget, StorageHold hold);

    void applied(LogPosition position);

    /// Sets the version of the time zone data to record with every next scheduled time from now on.
    void setZoneData(String zoneData);

    NamespaceStore.Writer namespaces();

    /// Returns a job number that has never been used, for a job in an existing namespace. Numbers
    /// increase within a namespace, and the number ranges of different namespaces don't interleave.
    long nextNumber(NamespaceName namespace);

    /// Stores a new job under its number. `fingerprint` may be null.
    void insert(Job job, @Nullable String fingerprint);

    /// Updates a job's state, but not its spec. `before` is the currently stored job.
    void update(Job before, Job after);

    /// Replaces a job, keeping its slot entries and history. `fingerprint` is as in [#insert].
    void replace(Job before, Job after, @Nullable String fingerprint);

    /// Deletes a job with its labels and slot entries. Its history is hidden immediately and purged
    /// in the background.
    void delete(Job job);

    void put(SlotEntry entry);

    /// Removes an entry, and returns false if it didn't exist.
    boolean remove(SlotEntry entry);

    boolean hasEntries(long slot);

    /// Stores a grant, replacing the slot's previous one.
    void put(Grant grant);

    /// Removes a grant and the claims of its slot.
    void removeGrant(long slot);

    /// Stores a claim for an attempt in a granted slot, unless the attempt has one. The claim is
    /// kept for as long as the slot has a grant.
    void claim(SlotEntry entry, long fence);

    /// Removes the grants of an epoch. Grants that have an `uncertainUntil` are kept, but lose
    /// their owners.
    void relinquishGrants(long epoch);

    void record(long job, Instant due, Attempt attempt);

    /// Deletes the attempts of an open execution whose numbers are from `first` to `last`.
    void removeAttempts(long job, Instant due, int first, int last);

    /// Records the outcome of an execution. Returns false and changes nothing if it already has
    /// one.
    boolean record(
        long job, Instant due, Outcome outcome, Instant recordedAt, @Nullable String reason);

    /// Records the outcome and origin of the execution that `entry` belongs or belonged to.
    boolean record(SlotEntry entry, Outcome outcome, Instant recordedAt, @Nullable String reason);

    /// Returns the operations on redelivered and backfilled executions.
    RedeliveryStore redeliveries();

    @Override
    default int countRedeliveries(long job, int limit) {
      return redeliveries().count(job, limit);
    }

    void putIdempotencyKey(String key, KeyUse use, Instant usedAt);

    QueueStore.Writer queues();

    @Override
    default @Nullable QueueTicket ticket(long job, Instant due) {
      return queues().ticket(job, due);
    }

    @Override
    LeaseStore.Writer leases();

    @Override
    DependencyStore.Writer dependencies();

    @Override
    NoteStore.Writer notes();

    StepOperationStore stepOperations();

    /// Removes up to `limit` rows in total, and fewer only if nothing is left to purge or `sweep`
    /// has kept something:
    ///
    /// - finished jobs last changed before `before`, with all their data
    /// - history rows of other jobs, recorded before `before`
    /// - the history of deleted jobs
    /// - idempotency keys used before `keysBefore`
    ///
    /// @param isPinned selects the finished jobs that stay
    /// @param leavesDeclarationMarker selects the jobs that become markers instead. Those are never
    ///   purged
    /// @param sweep selects the executions of other jobs that stay
    Purged purge(
        Instant before,
        Instant keysBefore,
        int limit,
        Predicate<Job> isPinned,
        Predicate<Job> leavesDeclarationMarker,
        Sweep sweep);

    /// Purges without keeping any job or execution.
    default Purged purge(Instant before, Instant keysBefore, int limit) {
      return purge(before, keysBefore, limit, _ -> false, _ -> false, Sweep.ALL);
    }
  }

  /// Read operations. Thread-safe.
  interface Reader extends View {
    CalendarStore.Reader calendars();

    ApiKeyStore.Reader apiKeys();

    SecretStore.Reader secrets();

    AuditStore.Reader audit();

    NotificationStore.Reader notifications();

    HealthStore.Reader health();

    @Override
    EarlyPurgeStore.Reader earlyPurge();

    RecordUsageStore.Reader recordUsage();

    StatisticsStore.Reader statistics();

    PastSpecStore.Reader pastSpecs();

    OpenExecutionStore openExecutions();

    @Override
    default @Nullable SlotEntry entry(long job, Instant due) {
      return openExecutions().entry(job, due);
    }

    NamespaceStore.Reader namespaces();

    /// Returns up to `limit` jobs after job number `after` (0 for the first page), in creation
    /// order.
    List<Job> jobs(JobFilter filter, long after, int limit);

    /// Like [#jobs(JobFilter, long, int)], but loads only as many jobs as fit in about `maxBytes`
    /// (at least one) and returns the numbers of the rest. An in-memory store loads all of them.
    default PartialPage<Job, Long> jobs(JobFilter filter, long after, int limit, long maxBytes) {
      return PartialPage.complete(jobs(filter, after, limit));
    }

    /// Returns the existing jobs with the given numbers, loading only as many as fit in `maxBytes`.
    default PartialPage<Job, Long> jobs(List<Long> numbers, long maxBytes) {
      return PartialPage.complete(
          numbers.stream().map(this::job).filter(Objects::nonNull).map(Job.class::cast).toList());
    }

    /// Like [#jobs(JobFilter, long, int, long)], but a search with a [ContentFilter] ends when
    /// `hasTime` returns false.
    default JobScan scan(
        JobFilter filter, long after, int limit, long maxBytes, BooleanSupplier hasTime) {
      return new JobScan(jobs(filter, after, limit, maxBytes), null);
    }

    /// See [RedeliveryStore#hasCompletedSince].
    boolean hasCompletedSince(long job, Instant due);

    /// Counts the jobs that match a filter, up to `limit`.
    int count(JobFilter filter, int limit);

    /// Returns up to `limit` entries after `after`, across all slots, in order and with their jobs.
    /// If the jobs' request data would exceed `maxBytes`, returns fewer entries, but at least one.
    List<DueJob> upcomingEntries(SlotEntry after, int limit, long maxBytes);

    /// Returns up to `limit` unfinished jobs with a time zone other than UTC, with numbers from
    /// `after` (exclusive) to `last`, in order. To save memory, the jobs are returned as
    /// [Job#bare].
    List<ZonedJob> zoned(long after, long last, int limit);

    /// Returns a job's executions scheduled before `before` (null for no bound), newest first. It
    /// includes every execution that has an outcome or an attempt, or is a redelivery or backfill.
    List<Execution> executions(long job, @Nullable Instant before, int limit);

    /// Like [#executions(long, Instant, int)], but loads only as many executions as fit in
    /// `maxBytes` and returns the scheduled times of the rest.
    default PartialPage<Execution, Instant> executions(
        long job, @Nullable Instant before, int limit, long maxBytes) {
      return PartialPage.complete(executions(job, before, limit));
    }

    /// Returns the history's record of an execution, or null.
    default @Nullable Execution execution(long job, Instant due) {
      List<Execution> newest = executions(job, due.plusMillis(1), 1);
      return newest.isEmpty() || !newest.getFirst().due().equals(due) ? null : newest.getFirst();
    }

    /// Returns up to `limit` paused jobs that resume automatically, earliest first.
    List<PauseEnd> pauseEnds(Front front);

    default List<PauseEnd> pauseEnds(int limit) {
      return pauseEnds(Front.of(limit));
    }

    /// Returns up to `limit` finished executions of all jobs after `after` (null for the first
    /// page), most recently recorded first. Those that don't fit in `maxBytes` are returned without
    /// their attempts.
    HistoryEntry.Page settled(
        HistoryEntry.Filter filter, HistoryEntry.@Nullable Place after, int limit, long maxBytes);

    /// Returns up to `limit` entries of a slot after `after` (null for the first page), in order
    /// and with their jobs. If the jobs' request data would exceed `maxBytes`, returns fewer
    /// entries, but at least one.
    List<DueJob> due(long slot, @Nullable SlotEntry after, int limit, long maxBytes);

    /// Returns whether an execution of the job before `due` still has an entry. Redeliveries and
    /// backfills ([SlotEntry.Origin#isRedeliveryOrBackfill]) don't count.
    boolean hasOpenExecutionBefore(long job, Instant due);

    /// Like [#hasOpenExecutionBefore], for at least `count` executions.
    boolean hasOpenExecutionsBefore(long job, Instant due, int count);

    /// Returns whether a redelivery or backfill must wait at `now`. It waits for any scheduled or
    /// triggered execution that is due, and for any earlier redelivery or backfill that isn't
    /// parked or queued.
    boolean hasPrecedence(long job, Instant due, Instant now);

    QueueStore.Reader queues();

    @Override
    LeaseStore.Reader leases();

    /// Returns up to `limit` non-empty slots from `from` to `to` (both inclusive), in order.
    List<SlotLoad> slots(long from, long to, int limit);

    List<Grant> grants();

    /// Returns the fence of the grant under which an attempt was claimed, or null if it has no
    /// claim.
    @Nullable Long claimFence(SlotEntry entry);

    @Override
    default boolean isClaimed(SlotEntry entry) {
      return claimFence(entry) != null;
    }

    /// Returns the number of jobs by status, without declaration markers. Reads counters, so it is
    /// cheap.
    Map<JobStatus, Long> counts();

    /// Counts the entries in the slots from `from` to `to` (both inclusive), up to `limit`.
    long entries(long from, long to, int limit);

    /// Like [#entries(long, long, int)], but omits those that must wait for an earlier execution of
    /// their job, as triggers do. They count toward `limit`.
    long startableEntries(long from, long to, int limit);

    /// Returns the store's size on disk.
    Size size();
  }

  /// A job, and the version of the time zone data that was used to compute its next scheduled time.
  /// `zoneData` is null if the version wasn't recorded.
  record ZonedJob(Job job, @Nullable String zoneData) {}

  /// A slot entry with its job.
  record DueJob(SlotEntry entry, Job job) {}

  /// The time at which a paused job resumes automatically.
  record PauseEnd(JobId job, long number, Instant until) {}

  /// The result of a purge.
  ///
  /// @param rows the total number of rows removed
  /// @param jobs how many of those rows were jobs
  record Purged(int rows, int jobs) {}

  /// The part of a purge that examines expired executions, in the order in which they ended.
  interface Sweep {
    /// Examines all of them, and keeps none.
    Sweep ALL = _ -> false;

    /// Returns whether an execution stays. That costs no row of the purge's limit, but a purge
    /// examines no more executions than it has rows left.
    boolean keeps(HistoryCommand.Recorded execution);

    /// Returns the execution after which the sweep begins, or null to begin with the oldest.
    default HistoryCommand.@Nullable Recorded after() {
      return null;
    }
  }

  /// Sizes on disk, in bytes.
  ///
  /// @param database the database file
  /// @param log its write-ahead log
  record Size(long database, long log) {
    public long total() {
      return database + log;
    }
  }

  /// The number of entries in a slot.
  record SlotLoad(long slot, long entries) {}

  /// The request that used an idempotency key.
  ///
  /// @param job the number of the affected job; 0 for a batch
  /// @param due the affected execution; null if the request concerned the whole job
  record KeyUse(long job, @Nullable Instant due, @Nullable String fingerprint) {
    /// Creates the record for a request that concerned the whole job.
    public KeyUse(long job, @Nullable String fingerprint) {
      this(job, null, fingerprint);
    }
  }
}
