package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Notice;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.secret.Secret;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// What can stand in the log. Whatever depends on a clock, a random source or the zone rules has
/// been worked out by the proposer: applying a command reads none of them.
public sealed interface Command {
  /// The most bytes that a command may have in the log. It shares its entry with up to 1 MB of
  /// others, and an entry must stay below 4 MB.
  int MAX_BYTES = (3 << 20) - (64 << 10);

  /// A change that a client asked for. Refused when too many wait; the scheduler's own never are.
  sealed interface Client extends Command {}

  /// Whether a client waits for it.
  default boolean isClients() {
    return this instanceof Client;
  }

  /// Store a job and its first slot entry.
  ///
  /// @param firstDue the due instant of the first occurrence
  /// @param fingerprint a digest of what the client sent, when it may send it again: with an id of
  ///   its own, or an idempotency key
  /// @param idempotencyKey the client's, or null
  /// @param trace the span of the client's request, or null. Nodes of the first version pass over
  ///   it
  record CreateJob(
      JobSpec spec,
      Instant firstDue,
      @Nullable String fingerprint,
      @Nullable String idempotencyKey,
      @Nullable TraceContext trace)
      implements Client {

    /// By a request that isn't traced.
    public CreateJob(
        JobSpec spec,
        Instant firstDue,
        @Nullable String fingerprint,
        @Nullable String idempotencyKey) {
      this(spec, firstDue, fingerprint, idempotencyKey, null);
    }
  }

  /// Store all of these jobs, or none: in one entry of the log, and in one transaction.
  ///
  /// @param jobs each with an idempotency key of its own when `key` is given
  /// @param key the client's for all of them, or null
  record CreateJobs(List<CreateJob> jobs, @Nullable IdempotencyKey key) implements Client {
    public CreateJobs {
      jobs = List.copyOf(jobs);
    }
  }

  /// Note that a key stands for a request from now on, one that takes further commands: refused
  /// when it stands for another.
  record UseKey(IdempotencyKey key) implements Client {}

  /// Put a job in the place of the one that has its id, under the same number and with the same
  /// history; without one, store it as [CreateJob] does. Attempts that are on their way end as they
  /// began; everything that starts afterwards is as the new spec has it.
  ///
  /// A job that is due as before goes on as before. Otherwise the old schedule holds up to `from`,
  /// and the new one behind it: what was due by then keeps its entry, the pending occurrence makes
  /// room for that at `job.firstDue()`.
  ///
  /// @param from up to when the proposer reckoned; `firstDue` of a recurring job is later
  /// @param inFlight as in [CancelJob]
  /// @param due instants of the old schedule up to `from` that the job hasn't come to, because
  ///   nobody delivered, and that are to be delivered
  /// @param missed such instants that its misfire policy drops
  record ReplaceJob(
      CreateJob job, Instant from, List<Instant> inFlight, List<Instant> due, List<Instant> missed)
      implements Client {
    public ReplaceJob {
      inFlight = List.copyOf(inFlight);
      due = List.copyOf(due);
      missed = List.copyOf(missed);
    }

    public JobId id() {
      return job.spec().id();
    }
  }

  /// Do `command`, which is about job `id`, if that is as its client expects.
  record Conditional(JobId id, Precondition expected, Client command) implements Client {
    public Conditional {
      Invariant.check(!(command instanceof Conditional), "condition of a condition", id);
    }
  }

  /// End a job, keep its history. `inFlight` is filled in by the leader before the command is
  /// logged: the due instants of occurrences that have an attempt on its way; their outcome will
  /// still be recorded. `passed` are due instants that have come while nobody delivered, so that
  /// they weren't scheduled: they are recorded as cancelled, too.
  record CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight, List<Instant> passed)
      implements Client {
    public CancelJob {
      inFlight = List.copyOf(inFlight);
      passed = List.copyOf(passed);
    }

    /// Of a job that is on time.
    public CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, List.of());
    }
  }

  /// Remove a job and its history.
  record DeleteJob(JobId id) implements Client {}

  /// Start no occurrence until the job goes on; the pending one loses its entry, one that has
  /// started goes on. `inFlight` as in [CancelJob].
  ///
  /// @param pause when it goes on by itself, and how; null: when somebody resumes it
  record PauseJob(JobId id, @Nullable String reason, List<Instant> inFlight, @Nullable Pause pause)
      implements Client {
    public PauseJob {
      inFlight = List.copyOf(inFlight);
    }

    /// Until somebody resumes it.
    public PauseJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, null);
    }
  }

  /// Go on with the occurrence at `nextDue`, without a trace of what was due before: what versions
  /// do that don't know [EndPause].
  record ResumeJob(JobId id, Instant nextDue) implements Client {}

  /// Let a paused job go on from where it stopped.
  ///
  /// @param until only if the pause was to end then; null: whenever that was to be
  /// @param misfire what becomes of what was due meanwhile; null: what the pause names, or the
  ///   standard
  record EndPause(
      JobId id, @Nullable Instant until, @Nullable Misfire misfire, @Nullable String reason)
      implements Client {}

  /// Record that these instants of a paused job, which stands at the first of them, are missed. It
  /// stands at `nextDue` then.
  record PassPause(JobId id, List<Instant> missed, Instant nextDue) implements Client {
    public PassPause {
      missed = List.copyOf(missed);
    }
  }

  /// Deliver a job now, without regard to its schedule. A one-time job that still waits for its
  /// instant is delivered now instead.
  ///
  /// @param at the due instant of the occurrence, or the first free millisecond behind it
  /// @param overlap in place of the job's policy; null: as the job has it
  /// @param inFlight as in [CancelJob]
  record TriggerJob(
      JobId id,
      Instant at,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      List<Instant> inFlight)
      implements Client {
    public TriggerJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Start the job's pending retries now, under their existing webhook-id.
  ///
  /// @param inFlight as in [CancelJob]
  record RetryJob(JobId id, @Nullable IdempotencyKey key, List<Instant> inFlight)
      implements Client {
    public RetryJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Start no attempt of any job until [ResumeDeliveries].
  ///
  /// @param startedUntil filled in by the leader: an upper bound on the planned start times of its
  ///   attempts in flight; null if there are none
  record PauseDeliveries(@Nullable String reason, @Nullable Instant startedUntil)
      implements Client {}

  /// End the pause of [PauseDeliveries].
  record ResumeDeliveries() implements Client {}

  /// Try an occurrence that is over once more.
  record RedeliverOccurrence(
      JobId id, Instant due, @Nullable String reason, @Nullable IdempotencyKey key)
      implements Client {}

  /// Try these once more, as far as nothing has become of them or of their jobs.
  record RedeliverOccurrences(List<Recorded> occurrences, @Nullable String reason)
      implements Client {
    public RedeliverOccurrences {
      occurrences = List.copyOf(occurrences);
    }
  }

  /// An occurrence whose outcome was recorded at `at`.
  ///
  /// @param job the number of its job
  record Recorded(long job, Instant due, Instant at) {}

  /// Deliver past instants of a job's schedule, the oldest first, as far as the schedule itself
  /// doesn't come to them.
  ///
  /// @param overlap in place of the job's policy; null: as the job has it
  /// @param again also those that were delivered before
  record BackfillJob(
      JobId id,
      List<Instant> dues,
      @Nullable Overlap overlap,
      boolean again,
      @Nullable String reason)
      implements Client {
    public BackfillJob {
      dues = List.copyOf(dues);
    }
  }

  /// Hand the entries of `slot` to `owners`.
  record GrantSlot(long slot, long epoch, List<String> owners) implements Command {
    public GrantSlot {
      owners = List.copyOf(owners);
    }
  }

  /// The slot is over and empty: forget its grant.
  record CloseSlot(long slot, long epoch) implements Command {}

  /// The holder starts nothing more under `epoch`. Every attempt that it started is recorded, so
  /// that nothing under its grants is uncertain, but what `underWay` tells.
  record ReleaseGrants(long epoch, List<UnderWay> underWay) implements Command {
    public ReleaseGrants {
      underWay = List.copyOf(underWay);
    }
  }

  /// Attempts of a slot have no record yet: those of entries with an `at` up to `until`.
  record UnderWay(long slot, Instant until) {}

  /// An occurrence of a recurring job starts: schedule the next one at `nextDue`, null when there
  /// is none.
  record AdvanceJob(long job, Instant due, @Nullable Instant nextDue) implements Command {}

  /// Set the limits of a queue.
  ///
  /// @param keepsPause whether the queue is paused stays as it is, whatever `queue` says
  record PutQueue(Queue queue, boolean keepsPause) implements Client {}

  /// Forget the limits of a queue.
  record DeleteQueue(String name) implements Client {}

  /// Start nothing of a queue until it is resumed, or go on.
  record PauseQueue(String name, boolean paused, @Nullable String reason) implements Client {}

  /// An attempt is due that has to wait for its queue, or for others with its key: it gets its
  /// place in line, and starts at once when it is its turn.
  ///
  /// @param fence of the grant under which this was decided
  /// @param nextDue where its job goes on when it has to wait
  record LineUp(SlotEntry entry, long fence, @Nullable Instant nextDue) implements Command {}

  /// Let go who waits for a queue and needn't any more: its limits were changed, or its rate allows
  /// another start.
  record Proceed(String queue) implements Command {}

  /// The grounds have changed on which a job's next occurrence was reckoned, such as a calendar, or
  /// the time-zone data, which an operator asks any node to go by: it isn't the one at `expected`,
  /// but that at `nextDue`. Counts while the job stands at `expected`, and nothing of that
  /// occurrence can have started. `inFlight` as in [CancelJob].
  ///
  /// @param expected null: the job has no next occurrence
  /// @param nextDue null: it has none any more
  record RescheduleJob(
      JobId id, @Nullable Instant expected, @Nullable Instant nextDue, List<Instant> inFlight)
      implements Client {
    public RescheduleJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Store a calendar, or put it in the place of the one with its name.
  ///
  /// @param exclusions rules in normal form
  record PutCalendar(String name, Exclusions exclusions, @Nullable String description)
      implements Client {}

  /// Remove a calendar that no job uses.
  record DeleteCalendar(String name) implements Client {}

  /// Do `command`, whose instants were reckoned by the calendars as they were when the log had been
  /// applied up to `index`. When one has changed since, its job is to be reckoned anew.
  record Reckoned(long index, Command command) implements Command {
    public Reckoned {
      Invariant.check(!(command instanceof Reckoned), "reckoned twice", index);
    }

    @Override
    public boolean isClients() {
      return command.isClients();
    }
  }

  /// The jobs that use a calendar stand where it has them: those up to the number `through`, all
  /// when that is null. Counts while nobody has come further, and the calendar has this revision.
  record FollowCalendar(String calendar, long revision, @Nullable Long through)
      implements Command {}

  /// Store a namespace, or set other limits for it.
  record PutNamespace(NamespaceName name, Quota quota) implements Client {}

  /// Remove a namespace, at once when it has nothing, else in steps.
  ///
  /// @param whole also when it has jobs; all that it has goes with it
  record DeleteNamespace(NamespaceName name, boolean whole) implements Client {}

  /// Store a new API key.
  record CreateKey(ApiKey key) implements Client {}

  /// Give an API key another secret; the one before is taken until `until`.
  record RotateKey(String id, KeySecret secret, Instant until) implements Client {}

  /// Forget an API key.
  record DeleteKey(String id) implements Client {}

  /// An API key was used at `at`.
  record NoteKeyUse(String id, Instant at) implements Client {}

  /// Do `command`, and note in the audit log what it did. Older nodes do it alone.
  record Audited(AuditedRequest request, Command command) implements Command {
    public Audited {
      Invariant.check(!(command instanceof Audited), "audited twice", request);
    }

    @Override
    public boolean isClients() {
      return command.isClients();
    }
  }

  /// Note in the audit log what changed no data.
  record NoteAudit(List<AuditEntry> entries) implements Client {
    public NoteAudit {
      entries = List.copyOf(entries);
    }
  }

  /// Store a secret, or give it another value; the one before signs calls until `until`.
  ///
  /// @param sealed encrypted by whoever was asked
  /// @param unchanged set if the value is the one that is already stored; `until` is then ignored
  record PutSecret(String name, String sealed, Instant until, @Nullable Unchanged unchanged)
      implements Client {
    public PutSecret(String name, String sealed, Instant until) {
      this(name, sealed, until, null);
    }

    /// Stores the same value again without rotating. The state machine cannot compare encrypted
    /// values, so the node that received the request decides this.
    ///
    /// @param current the stored ciphertext that was compared; the command fails if it has changed
    /// @param previous the earlier values to keep, encrypted again with the newest key
    public record Unchanged(String current, List<Secret.Sealed> previous) {
      public Unchanged {
        previous = List.copyOf(previous);
      }
    }
  }

  /// Forget a secret.
  record DeleteSecret(String name) implements Client {}

  /// A receiver asked to be left alone: start nothing of a queue before `until`.
  record HoldQueue(String queue, Instant until) implements Command {}

  /// Tell somebody what stands in the store for them up to `last`: store these jobs, whose calls
  /// tell it, in its place. Counts only while something of it is there.
  ///
  /// @param overflow whether the job is the overflow job of its namespace, which no limit refuses
  record SendNotices(Notice.Place last, List<CreateJob> jobs, boolean overflow) implements Command {
    public SendNotices {
      jobs = List.copyOf(jobs);
    }

    /// Stores the jobs within the quota of their namespace.
    public SendNotices(Notice.Place last, List<CreateJob> jobs) {
      this(last, jobs, false);
    }
  }

  /// Who is told how jobs end, where neither a job nor its queue says it: as the leader is set.
  record SetDefaultNotices(JobNotices notices) implements Command {}

  /// An attempt ended.
  ///
  /// @param entry the slot entry that it was made for
  /// @param pauseJob the receiver said that it is gone for good (410)
  record RecordAttempt(SlotEntry entry, Attempt attempt, Verdict verdict, boolean pauseJob)
      implements Command {}

  /// Occurrences end without an attempt: skipped, missed, cancelled or unknown.
  ///
  /// @param fence that of the grant under which it was decided: it counts only while the slot has
  ///   that grant. 0 in the entries of earlier versions, which say nothing of it
  /// @param entry the entry of the first of them
  /// @param others further due instants of the job, in order, that never got an entry
  /// @param nextDue the occurrence to go on with; null when there is none, or the job has already
  ///   advanced past `entry`
  record SkipOccurrences(
      SlotEntry entry,
      long fence,
      List<Instant> others,
      Outcome outcome,
      @Nullable String reason,
      @Nullable Instant nextDue)
      implements Command {
    public SkipOccurrences {
      others = List.copyOf(others);
    }
  }

  /// An occurrence is due while an earlier one of its job is open, and the job queues: it waits for
  /// that one to end, unless another waits already: then it is recorded as skipped.
  ///
  /// @param fence as in [SkipOccurrences], never 0
  /// @param reason why it is skipped, if it is
  /// @param nextDue as in [SkipOccurrences]
  record DeferOccurrence(SlotEntry entry, long fence, String reason, @Nullable Instant nextDue)
      implements Command {}

  /// An occurrence is due while earlier ones of its job are open, and the job replaces: those end
  /// as cancelled, or as unknown when nobody can say whether they were delivered and the job asked
  /// for at most once. `inFlight` as in [CancelJob]: these are being broken off, and their own
  /// records end them.
  ///
  /// @param entry of the occurrence that takes their place
  /// @param fence as in [SkipOccurrences], never 0
  record ReplaceOccurrences(
      JobId id, SlotEntry entry, long fence, List<Instant> inFlight, String reason)
      implements Command {
    public ReplaceOccurrences {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Forget finished jobs, history and idempotency keys from before `before`, at most `limit` rows.
  ///
  /// @param auditBefore the same for the audit log; null: keep it
  record PurgeHistory(Instant before, Instant keysBefore, int limit, @Nullable Instant auditBefore)
      implements Command {}

  /// Purges these executions before their retention ends, if they are still recorded as completed.
  /// A completed one-time job is purged with its last execution.
  record PurgeSuccesses(List<Recorded> executions) implements Command {
    public PurgeSuccesses {
      executions = List.copyOf(executions);
    }
  }

  /// From here on, the node that delivers reckons by this version of the time-zone data. It is
  /// noted with each job's next occurrence, and has no other consequence.
  record NoteZoneData(String version) implements Command {}

  /// Have every replica look at its content as it is here, to be compared. Changes nothing.
  record CheckContent() implements Client {}

  /// What follows from an attempt.
  sealed interface Verdict {
    /// The occurrence is over.
    ///
    /// @param reason where the attempt alone doesn't tell; null where it does
    record Final(Outcome outcome, @Nullable String reason) implements Verdict {
      /// As the attempt ended.
      public Final(Outcome outcome) {
        this(outcome, null);
      }
    }

    /// Another attempt at `at`.
    record Retry(Instant at) implements Verdict {}
  }
}
