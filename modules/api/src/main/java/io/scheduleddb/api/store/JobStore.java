package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.LedgerEntry;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Port: keeps jobs, slot entries, grants and the ledger.
///
/// One writer at a time; readers run beside it on any thread, and each call sees one consistent
/// state. A failure of the medium is an unchecked exception: the caller ends the process.
public interface JobStore extends AutoCloseable {

  /// The position that the last committed transaction set.
  LogPosition applied();

  /// Runs `work` as one transaction: all of it is stored when this returns, none of it when `work`
  /// throws. A power cut may take back the newest transactions, never a part of one (the log
  /// replays them), until the next [#checkpoint].
  <R> R write(Function<Writer, R> work);

  /// The reading side.
  Reader reader();

  /// Makes every committed transaction durable against a power cut; returns the position reached.
  LogPosition checkpoint();

  /// Writes a consistent copy of the store to the new file `file`, synced; returns the position
  /// that it holds. Takes as long as the store is large, and delays neither the writer nor readers.
  /// Any thread.
  LogPosition copyTo(Path file);

  /// Takes the place of the store's content by a copy that [#copyTo] made, here or elsewhere;
  /// `file` is moved away. A file that isn't a sound store, of this version or an earlier one, is
  /// refused with an unchecked exception, and nothing has changed. Waits for the reads that run;
  /// later ones wait for it. A crash at any moment leaves the one or the other. The caller sees to
  /// it that nobody writes.
  void replaceWith(Path file);

  /// Holds on to the content as it is now, at once. The caller sees to it that nobody writes
  /// meanwhile, and closes it soon.
  FrozenState freeze();

  @Override
  void close();

  /// The writing side, valid inside [JobStore#write] only.
  interface Writer {
    /// Calendars, and who is to follow them.
    CalendarStore.Writer calendars();

    ApiKeyStore.Writer apiKeys();

    SecretStore.Writer secrets();

    AuditStore.Writer audit();

    NoticeStore.Writer notices();

    EarlyPurgeStore.Writer earlyPurge();

    /// Returns whether deliveries are paused.
    DeliveryState deliveryState();

    void put(DeliveryState state);

    void applied(LogPosition position);

    /// From now on, each next due instant that is stored was reckoned by this version of the
    /// time-zone data.
    void reckonedBy(String zoneData);

    /// Namespaces, and what is set for them.
    NamespaceStore.Writer namespaces();

    /// A number that no job had before, for one in a namespace that there is. In each, later jobs
    /// have higher numbers; those of two namespaces are never mixed.
    long nextNumber(NamespaceName namespace);

    @Nullable Job job(JobId id);

    @Nullable Job job(long number);

    /// Stores a new job under its number. `fingerprint` may be null.
    void insert(Job job, @Nullable String fingerprint);

    /// What [#insert] was given as the job's fingerprint.
    @Nullable String fingerprint(long number);

    /// Replaces what can change of a job (not its spec); `before` is what the store holds now.
    void update(Job before, Job after);

    /// Replaces all of a job but its slot entries and its history. `fingerprint` as in [#insert].
    void replace(Job before, Job after, @Nullable String fingerprint);

    /// Removes a job, its labels and slot entries. Its history becomes invisible at once and is
    /// purged in the background.
    void delete(Job job);

    void put(SlotEntry entry);

    /// Removes an entry; false when it wasn't there.
    boolean remove(SlotEntry entry);

    /// The pending attempt of an occurrence.
    @Nullable SlotEntry entry(long job, Instant due);

    /// All pending attempts of a job, oldest due instant first.
    List<SlotEntry> entries(long job);

    boolean hasEntries(long slot);

    @Nullable Grant grant(long slot);

    /// Stores a grant in place of the slot's earlier one.
    void put(Grant grant);

    void removeGrant(long slot);

    /// Removes the grants of an epoch, but those with an `uncertainUntil`, which stay without
    /// owners.
    void releaseGrants(long epoch);

    void record(long job, Instant due, Attempt attempt);

    /// Records the outcome of an occurrence; false, and no change, when it has one.
    boolean record(
        long job, Instant due, Outcome outcome, Instant recordedAt, @Nullable String reason);

    /// The same, of one that has, or had, this entry: with its origin.
    boolean record(SlotEntry entry, Outcome outcome, Instant recordedAt, @Nullable String reason);

    /// The outcome of an occurrence; null while it has none.
    @Nullable Outcome outcome(long job, Instant due);

    /// What there is to know of occurrences that make up for the past.
    RedeliveryStore redeliveries();

    /// What an idempotency key stands for.
    @Nullable KeyUse idempotencyKey(String key);

    void putIdempotencyKey(String key, KeyUse use, Instant usedAt);

    /// Queues, and who stands in line.
    QueueStore.Writer queues();

    /// Removes at most `limit` rows in all: finished jobs (with all they have) last changed before
    /// `before`; ledger rows of live jobs recorded before it; history of deleted jobs; idempotency
    /// keys from before `keysBefore`. Fewer than `limit` when nothing is left.
    Purged purge(Instant before, Instant keysBefore, int limit);
  }

  /// The reading side. Any thread.
  interface Reader {
    /// Calendars, and who is to follow them.
    CalendarStore.Reader calendars();

    ApiKeyStore.Reader apiKeys();

    SecretStore.Reader secrets();

    AuditStore.Reader audit();

    NoticeStore.Reader notices();

    EarlyPurgeStore.Reader earlyPurge();

    NamespaceStore.Reader namespaces();

    @Nullable Job job(JobId id);

    @Nullable Job job(long number);

    /// Jobs in order of creation after job number `after` (0: from the first), at most `limit`.
    List<Job> jobs(JobFilter filter, long after, int limit);

    /// The same; read are as many as have room in `maxBytes`, roughly, and at least one. Of the
    /// others there are the numbers. A store that is in memory anyway gives all.
    default PartialPage<Job, Long> jobs(JobFilter filter, long after, int limit, long maxBytes) {
      return PartialPage.whole(jobs(filter, after, limit));
    }

    /// The jobs with these numbers that there are; read as in the list before.
    default PartialPage<Job, Long> jobs(List<Long> numbers, long maxBytes) {
      return PartialPage.whole(
          numbers.stream().map(this::job).filter(Objects::nonNull).map(Job.class::cast).toList());
    }

    /// How many jobs meet a filter; counts no further than to `most`.
    int count(JobFilter filter, int most);

    /// The entries of all slots behind `after`, in order, each with its job; at most `limit`, fewer
    /// when what their calls carry exceeds `maxBytes` together, but at least one.
    List<DueJob> coming(SlotEntry after, int limit, long maxBytes);

    /// Jobs that aren't over and follow a time zone other than UTC, with numbers after `after` up
    /// to `last`, in order; at most `limit`. As [Job#bare], for there may be many.
    List<ZonedJob> zoned(long after, long last, int limit);

    /// The ledger of a job, newest due instant first, only instants before `before` unless null:
    /// what has an outcome, an attempt, or is to make up for the past.
    List<Execution> executions(long job, @Nullable Instant before, int limit);

    /// The attempts of one occurrence so far, in order.
    List<Attempt> attempts(long job, Instant due);

    /// The same; read are as many as have room in `maxBytes`, as in [#jobs]. Of the others there
    /// are the due instants.
    default PartialPage<Execution, Instant> executions(
        long job, @Nullable Instant before, int limit, long maxBytes) {
      return PartialPage.whole(executions(job, before, limit));
    }

    /// What the ledger has of one occurrence; null when that is nothing.
    default @Nullable Execution execution(long job, Instant due) {
      List<Execution> newest = executions(job, due.plusMillis(1), 1);
      return newest.isEmpty() || !newest.getFirst().due().equals(due) ? null : newest.getFirst();
    }

    /// Paused jobs that go on by themselves, the first to go on first; at most `limit`.
    List<PauseEnd> pauseEnds(int limit);

    /// Occurrences of all jobs that are over, the newest record first, from behind `after` on
    /// (null: from the first); at most `limit`. Those that have no room in `maxBytes` lack their
    /// attempts, as in [#executions].
    LedgerEntry.Page settled(
        LedgerEntry.Filter filter, LedgerEntry.@Nullable Place after, int limit, long maxBytes);

    /// The entries of a slot after `after` (null: from the first), in order, each with its job; at
    /// most `limit`, fewer when what their calls carry exceeds `maxBytes` together, but at least
    /// one.
    List<DueJob> due(long slot, @Nullable SlotEntry after, int limit, long maxBytes);

    /// All pending attempts of a job, oldest due instant first.
    List<SlotEntry> entries(long job);

    /// The outcome of an occurrence; null while it has none.
    @Nullable Outcome outcome(long job, Instant due);

    /// Whether an earlier occurrence of the job than `due` still has an entry. Those that make up
    /// for the past don't count ([SlotEntry.Origin#isRepair]).
    boolean hasOpenOccurrenceBefore(long job, Instant due);

    /// Whether an occurrence that makes up for the past has to wait at `now`: for an earlier one of
    /// its kind that doesn't wait itself, or for one of the others that is due.
    boolean hasPrecedence(long job, Instant due, Instant now);

    /// Queues, and who stands in line.
    QueueStore.Reader queues();

    /// Slots from `from` to `to`, both included, that have entries, in order; at most `limit`.
    List<SlotLoad> slots(long from, long to, int limit);

    /// Returns whether deliveries are paused.
    DeliveryState deliveryState();

    /// Returns the job's pending retry that starts first, or null if it has none.
    @Nullable SlotEntry nextRetry(long job);

    List<Grant> grants();

    /// Jobs by status. Kept, not counted: cheap.
    Map<JobStatus, Long> counts();

    /// How many entries slots from `from` to `to`, both included, have; counts up to `limit` only.
    long entries(long from, long to, int limit);

    /// What the store takes on disk.
    Size size();
  }

  /// A job with the version of the time-zone data by which its next due instant was reckoned; null
  /// when nobody noted that.
  record ZonedJob(Job job, @Nullable String zoneData) {}

  /// A slot entry with its job.
  record DueJob(SlotEntry entry, Job job) {}

  /// When a paused job goes on by itself.
  record PauseEnd(JobId job, Instant until) {}

  /// What a purge removed.
  ///
  /// @param rows of every kind
  /// @param jobs how many of them were jobs
  record Purged(int rows, int jobs) {}

  /// Bytes on disk.
  ///
  /// @param database the database alone
  /// @param log its write-ahead log
  record Size(long database, long log) {
    public long total() {
      return database + log;
    }
  }

  /// How many entries a slot has.
  record SlotLoad(long slot, long entries) {}

  /// What an idempotency key was used for.
  ///
  /// @param job the number of the job that the request was about; 0 for a batch
  /// @param due the occurrence that it was about; null for a request about the job as a whole
  record KeyUse(long job, @Nullable Instant due, @Nullable String fingerprint) {
    /// By a request about a job as a whole.
    public KeyUse(long job, @Nullable String fingerprint) {
      this(job, null, fingerprint);
    }
  }
}
