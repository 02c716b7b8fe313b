package io.scheduleddb.api.log;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.audit.AuditEntry;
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

/// A command in the replicated log. The proposer computes everything that depends on a clock, a
/// random source or time zone rules, so applying a command is deterministic.
///
/// The methods return the properties that the command's `CommandType` declares.
public sealed interface Command
    permits Envelope,
        Command.CreateJob,
        Command.CreateJobs,
        Command.UseKey,
        Command.ReplaceJob,
        Command.CancelJob,
        Command.DeleteJob,
        Command.PauseJob,
        Command.ResumeJob,
        Command.EndPause,
        Command.PassPause,
        Command.TriggerJob,
        Command.RetryJob,
        Command.PauseDeliveries,
        Command.ResumeDeliveries,
        Command.RedeliverOccurrence,
        Command.RedeliverOccurrences,
        Command.BackfillJob,
        Command.GrantSlot,
        Command.CloseSlot,
        Command.ReleaseGrants,
        Command.AdvanceJob,
        Command.PutQueue,
        Command.DeleteQueue,
        Command.PauseQueue,
        Command.LineUp,
        Command.Proceed,
        Command.RescheduleJob,
        Command.PutCalendar,
        Command.DeleteCalendar,
        Command.FollowCalendar,
        Command.PutNamespace,
        Command.DeleteNamespace,
        Command.CreateKey,
        Command.RotateKey,
        Command.DeleteKey,
        Command.NoteKeyUse,
        Command.NoteAudit,
        Command.PutSecret,
        Command.DeleteSecret,
        Command.HoldQueue,
        Command.SendNotices,
        Command.SetDefaultNotices,
        Command.RecordAttempt,
        Command.SkipOccurrences,
        Command.DeferOccurrence,
        Command.ReplaceOccurrences,
        Command.PurgeHistory,
        Command.PurgeSuccesses,
        Command.NoteZoneData,
        Command.CheckContent {
  /// The maximum encoded size of a command. A command shares a log entry with up to 1 MB of other
  /// commands, and an entry must stay below 4 MB.
  int MAX_BYTES = (3 << 20) - (64 << 10);

  /// Returns the command inside if this is an [Envelope], and otherwise this command.
  default Command unwrapped() {
    return this;
  }

  /// Returns whether a client is waiting for this command.
  default boolean isFromClient() {
    return unwrapped() instanceof ClientCommand;
  }

  /// Returns whether the command gets an audit record if its request is audited.
  default boolean isAudited() {
    return CommandTypes.of(this).audited();
  }

  /// Returns the name of the resource that the command affects, or null if there is no single one.
  default @Nullable String auditSubject() {
    return CommandTypes.of(this).auditSubject().apply(unwrapped());
  }

  /// Returns the lock that the leader holds until the command is applied, or null.
  default @Nullable CommandLock lock() {
    return CommandTypes.of(this).lock().apply(unwrapped());
  }

  /// Returns the command with the leader's attempts in flight filled in.
  default Command withInFlight(InFlightView calls) {
    return CommandTypes.of(this).withInFlight().apply(this, calls);
  }

  /// Returns an estimate of the memory that the command uses while it waits, in bytes.
  default int weight() {
    return CommandWeight.BASE + CommandTypes.of(this).weight().applyAsInt(unwrapped());
  }

  /// Returns the number of the job whose next due time the command sets. Returns null if there is
  /// none, or if the reply names the job.
  default @Nullable Long advancedJob() {
    return CommandTypes.of(this).advancedJob().apply(unwrapped());
  }

  /// Stores a job and its first slot entry.
  ///
  /// @param firstDue the scheduled time of the first occurrence
  /// @param fingerprint a digest of the request. Set only if the request has a job ID or an
  ///   idempotency key, which makes it safe to repeat
  /// @param idempotencyKey the client's key, or null
  /// @param trace the span of the client's request, or null; ignored by nodes that predate tracing
  record CreateJob(
      JobSpec spec,
      Instant firstDue,
      @Nullable String fingerprint,
      @Nullable String idempotencyKey,
      @Nullable TraceContext trace)
      implements Command, ClientCommand<Reply.Stored>, StoringCommand {

    /// Creates the command for an untraced request.
    public CreateJob(
        JobSpec spec,
        Instant firstDue,
        @Nullable String fingerprint,
        @Nullable String idempotencyKey) {
      this(spec, firstDue, fingerprint, idempotencyKey, null);
    }
  }

  /// Stores all of the jobs or none, in one log entry and one transaction.
  ///
  /// @param jobs if `key` is set, each has its own idempotency key
  /// @param key the client's key for the whole batch, or null
  record CreateJobs(List<CreateJob> jobs, @Nullable IdempotencyKey key)
      implements Command, ClientCommand<Reply.StoredAll>, StoringCommand {
    public CreateJobs {
      jobs = List.copyOf(jobs);
    }
  }

  /// Reserves an idempotency key for a request that needs several commands. Rejected if the key
  /// belongs to a different request.
  record UseKey(IdempotencyKey key) implements Command, ClientCommand<Reply.Done> {}

  /// Replaces the job with the same ID, keeping its number and history, or creates it like
  /// [CreateJob]. Attempts in flight finish under the old spec; all later ones use the new spec.
  ///
  /// If the scheduled times are unchanged, the job continues as before. Otherwise the old schedule
  /// applies up to `from`, and the new schedule applies afterward. Occurrences that are due by
  /// `from` keep their slot entries, and the pending occurrence is replaced by one at
  /// `job.firstDue()`.
  ///
  /// @param from the time up to which the proposer evaluated the old schedule; a recurring job's
  ///   `firstDue` is later
  /// @param inFlight as in [CancelJob]
  /// @param due times of the old schedule up to `from` that must be delivered, but were never
  ///   scheduled because no node was delivering
  /// @param missed times of the old schedule that were never scheduled either, but that the misfire
  ///   policy drops
  record ReplaceJob(
      CreateJob job, Instant from, List<Instant> inFlight, List<Instant> due, List<Instant> missed)
      implements Command, ClientCommand<Reply>, StoringCommand {
    public ReplaceJob {
      inFlight = List.copyOf(inFlight);
      due = List.copyOf(due);
      missed = List.copyOf(missed);
    }

    public JobId id() {
      return job.spec().id();
    }
  }

  /// Cancels a job and keeps its history.
  ///
  /// @param inFlight the scheduled times of occurrences with an attempt in flight, whose outcomes
  ///   will still be recorded. The leader fills this in before it logs the command.
  /// @param passed past scheduled times that got no entry because no node was delivering; they are
  ///   also recorded as cancelled
  record CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight, List<Instant> passed)
      implements Command, ClientCommand<Reply.Cancelled> {
    public CancelJob {
      inFlight = List.copyOf(inFlight);
      passed = List.copyOf(passed);
    }

    /// Creates the command for a job that is not behind its schedule.
    public CancelJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, List.of());
    }
  }

  /// Deletes a job and its history.
  record DeleteJob(JobId id) implements Command, ClientCommand<Reply.Deleted> {}

  /// Pauses a job. The slot entry of the pending occurrence is removed, but an occurrence that has
  /// already started continues. `inFlight` is as in [CancelJob].
  ///
  /// @param pause when and how the job resumes automatically; null to wait for a user
  record PauseJob(JobId id, @Nullable String reason, List<Instant> inFlight, @Nullable Pause pause)
      implements Command, ClientCommand<Reply.Changed> {
    public PauseJob {
      inFlight = List.copyOf(inFlight);
    }

    /// Creates a pause that lasts until a user resumes the job.
    public PauseJob(JobId id, @Nullable String reason, List<Instant> inFlight) {
      this(id, reason, inFlight, null);
    }
  }

  /// Resumes a job at `nextDue`, without recording the scheduled times that fell within the pause.
  /// Used by versions that predate [EndPause].
  record ResumeJob(JobId id, Instant nextDue) implements Command, ClientCommand<Reply.Changed> {}

  /// Resumes a paused job from where it stopped.
  ///
  /// @param until if set, the command applies only if the pause was due to end at this time
  /// @param misfire the policy for scheduled times during the pause. If null, the pause's own
  ///   policy applies, or the default if the pause has none
  record EndPause(
      JobId id, @Nullable Instant until, @Nullable Misfire misfire, @Nullable String reason)
      implements Command, ClientCommand<Reply.Changed> {}

  /// Records the `missed` scheduled times of a paused job as missed, and advances the job to
  /// `nextDue`. The job's current `nextDue` must be the first of the missed times.
  record PassPause(JobId id, List<Instant> missed, Instant nextDue)
      implements Command, ClientCommand<Reply> {
    public PassPause {
      missed = List.copyOf(missed);
    }
  }

  /// Runs a job now, regardless of its schedule. For a one-time job that is still pending, this
  /// replaces its scheduled occurrence.
  ///
  /// @param at the scheduled time for the occurrence. If the job already has an occurrence at that
  ///   time, the next free millisecond is used
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param inFlight as in [CancelJob]
  record TriggerJob(
      JobId id,
      Instant at,
      @Nullable Overlap overlap,
      @Nullable String reason,
      @Nullable IdempotencyKey key,
      List<Instant> inFlight)
      implements Command, ClientCommand<Reply.Placed> {
    public TriggerJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Starts the job's pending retries now, under their existing webhook-id.
  ///
  /// @param inFlight as in [CancelJob]
  record RetryJob(JobId id, @Nullable IdempotencyKey key, List<Instant> inFlight)
      implements Command, ClientCommand<Reply.Changed> {
    public RetryJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Blocks all new attempts until [ResumeDeliveries].
  ///
  /// @param startedUntil filled in by the leader: an upper bound on the planned start times of its
  ///   attempts in flight; null if there are none
  record PauseDeliveries(@Nullable String reason, @Nullable Instant startedUntil)
      implements Command, ClientCommand<Reply> {}

  /// Ends the pause of [PauseDeliveries].
  record ResumeDeliveries() implements Command, ClientCommand<Reply> {}

  /// Redelivers a finished occurrence.
  record RedeliverOccurrence(
      JobId id, Instant due, @Nullable String reason, @Nullable IdempotencyKey key)
      implements Command, ClientCommand<Reply.Placed> {}

  /// Redelivers the given occurrences. An occurrence is left out if it or its job has changed since
  /// the list was read.
  record RedeliverOccurrences(List<Recorded> occurrences, @Nullable String reason)
      implements Command, ClientCommand<Reply.Repaired> {
    public RedeliverOccurrences {
      occurrences = List.copyOf(occurrences);
    }
  }

  /// An occurrence whose outcome was recorded at `at`.
  ///
  /// @param job the job's number
  record Recorded(long job, Instant due, Instant at) {}

  /// Delivers past scheduled times of a job, oldest first, except those that the regular schedule
  /// will still reach.
  ///
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param again whether to include times that were already delivered
  record BackfillJob(
      JobId id,
      List<Instant> dues,
      @Nullable Overlap overlap,
      boolean again,
      @Nullable String reason)
      implements Command, ClientCommand<Reply.Repaired>, StoringCommand {
    public BackfillJob {
      dues = List.copyOf(dues);
    }
  }

  /// Grants the entries of `slot` to `owners`.
  record GrantSlot(long slot, long epoch, List<String> owners) implements Command {
    public GrantSlot {
      owners = List.copyOf(owners);
    }
  }

  /// Removes the grant of a slot that has ended and is empty.
  record CloseSlot(long slot, long epoch) implements Command {}

  /// Releases the grants of `epoch`. The node that held them starts no further calls. That node has
  /// recorded all of its attempts except those described by `inFlight`, so only those attempts
  /// become uncertain.
  record ReleaseGrants(long epoch, List<InFlight> inFlight) implements Command {
    public ReleaseGrants {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// The attempts in `slot` that were planned up to `until` may not have been recorded yet.
  record InFlight(long slot, Instant until) {}

  /// Schedules the next occurrence of a recurring job when the occurrence at `due` starts.
  /// `nextDue` is null if the job has no next occurrence.
  record AdvanceJob(long job, Instant due, @Nullable Instant nextDue) implements Command {}

  /// Sets the limits of a queue.
  ///
  /// @param keepsPause whether to keep the current pause state instead of the one in `queue`
  record PutQueue(Queue queue, boolean keepsPause)
      implements Command, ClientCommand<Reply.QueueSet>, StoringCommand {}

  /// Removes the settings of a queue.
  record DeleteQueue(String name) implements Command, ClientCommand<Reply.Deleted> {}

  /// Pauses or resumes a queue.
  record PauseQueue(String name, boolean paused, @Nullable String reason)
      implements Command, ClientCommand<Reply.QueueSet>, StoringCommand {}

  /// Enqueues a due attempt that must wait for its queue or concurrency key. It starts as soon as
  /// it is admitted.
  ///
  /// @param fence the fence of the grant under which this was decided
  /// @param nextDue the job's next scheduled time, used if the attempt has to wait
  record LineUp(SlotEntry entry, long fence, @Nullable Instant nextDue) implements Command {}

  /// Admits the waiting occurrences that a queue now has room for, because its limits have changed
  /// or its rate limit permits another start.
  record Proceed(String queue) implements Command {}

  /// Moves a job's next occurrence from `expected` to `nextDue`, because one of its calendars has
  /// changed or an operator has applied new time zone data. Applies only if the job is still at
  /// `expected` and that occurrence can't have started. `inFlight` is as in [CancelJob].
  ///
  /// @param expected null if the job has no next occurrence
  /// @param nextDue null if the job no longer has a next occurrence
  record RescheduleJob(
      JobId id, @Nullable Instant expected, @Nullable Instant nextDue, List<Instant> inFlight)
      implements Command, ClientCommand<Reply> {
    public RescheduleJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Creates or replaces a calendar.
  ///
  /// @param exclusions the excluded times, with recurrence rules in canonical form
  record PutCalendar(String name, Exclusions exclusions, @Nullable String description)
      implements Command, ClientCommand<Reply.CalendarStored>, StoringCommand {}

  /// Deletes a calendar that no job uses.
  record DeleteCalendar(String name) implements Command, ClientCommand<Reply.Deleted> {}

  /// Records progress in rescheduling the jobs that use a calendar. Jobs with a number up to
  /// `through` are marked as rescheduled, or all jobs if `through` is null. Applies only if the
  /// calendar still has this revision and no later progress was recorded.
  record FollowCalendar(String calendar, long revision, @Nullable Long through)
      implements Command {}

  /// Creates a namespace or changes its quota.
  record PutNamespace(NamespaceName name, Quota quota, JobNotices notices)
      implements Command, ClientCommand<Reply.NamespaceStored> {
    public PutNamespace(NamespaceName name, Quota quota) {
      this(name, quota, JobNotices.NONE);
    }
  }

  /// Deletes a namespace: immediately if it is empty, otherwise incrementally.
  ///
  /// @param whole whether to delete the namespace and all of its content even if it still has jobs
  record DeleteNamespace(NamespaceName name, boolean whole)
      implements Command, ClientCommand<Reply.NamespaceDeleted> {}

  /// Stores a new API key.
  record CreateKey(ApiKey key) implements Command, ClientCommand<Reply.KeyStored>, StoringCommand {}

  /// Gives an API key a new secret. The previous secret is accepted until `until`.
  record RotateKey(String id, KeySecret secret, Instant until)
      implements Command, ClientCommand<Reply.KeyStored> {}

  /// Deletes an API key.
  record DeleteKey(String id) implements Command, ClientCommand<Reply.Deleted> {}

  /// Records that an API key was used at `at`.
  record NoteKeyUse(String id, Instant at) implements Command, ClientCommand<Reply> {}

  /// Adds audit records for requests that changed no data.
  record NoteAudit(List<AuditEntry> entries) implements Command, ClientCommand<Reply.Done> {
    public NoteAudit {
      entries = List.copyOf(entries);
    }
  }

  /// Creates a secret or changes its value. The previous value signs calls until `until`.
  ///
  /// @param sealed the value, encrypted by the node that received the request
  /// @param unchanged set if the value is the one that is already stored; `until` is then ignored
  record PutSecret(String name, String sealed, Instant until, @Nullable Unchanged unchanged)
      implements Command, ClientCommand<Reply.SecretStored>, StoringCommand {
    public PutSecret(String name, String sealed, Instant until) {
      this(name, sealed, until, null);
    }

    /// Indicates that the value is unchanged, so that it is stored again without a rotation. The
    /// node that received the request determines this, because the state machine can't compare
    /// encrypted values.
    ///
    /// @param current the stored ciphertext that was compared; the command fails if it has changed
    /// @param previous the earlier values to keep, encrypted again with the newest key
    public record Unchanged(String current, List<Secret.Sealed> previous) {
      public Unchanged {
        previous = List.copyOf(previous);
      }
    }
  }

  /// Deletes a secret.
  record DeleteSecret(String name) implements Command, ClientCommand<Reply.Deleted> {}

  /// Blocks a queue's calls until `until`, because a receiver asked to back off.
  record HoldQueue(String queue, Instant until) implements Command {}

  /// Replaces a recipient's pending notices, up to `last`, with jobs that deliver them. Applies
  /// only if at least one of those notices is still pending.
  ///
  /// @param overflow whether the job is the overflow job of its namespace, which is exempt from
  ///   limits
  record SendNotices(Notice.Place last, List<CreateJob> jobs, boolean overflow) implements Command {
    public SendNotices {
      jobs = List.copyOf(jobs);
    }

    /// Creates a command whose jobs are subject to the quota of their namespace.
    public SendNotices(Notice.Place last, List<CreateJob> jobs) {
      this(last, jobs, false);
    }
  }

  /// Stores the cluster's default notification rules, taken from the leader's configuration.
  record SetDefaultNotices(JobNotices notices) implements Command {}

  /// Records a finished attempt.
  ///
  /// @param entry the slot entry of the attempt
  /// @param pauseJob whether to pause the job because the receiver responded with 410 Gone
  record RecordAttempt(SlotEntry entry, Attempt attempt, Verdict verdict, boolean pauseJob)
      implements Command {}

  /// Ends occurrences without an attempt, as skipped, missed, cancelled or unknown.
  ///
  /// @param fence the fence of the grant under which this was decided; the command applies only
  ///   while the slot has that grant. The value is 0 in log entries from earlier versions, which
  ///   didn't record the fence.
  /// @param entry the entry of the first occurrence
  /// @param others further scheduled times of the job that never got an entry, in order
  /// @param nextDue the next scheduled time; null if there is none, or if the job has already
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

  /// Applies the overlap policy `queue`: the occurrence waits until the job's earlier open
  /// occurrence has ended. If another occurrence is already waiting, the new one is recorded as
  /// skipped.
  ///
  /// @param fence as in [SkipOccurrences], but never 0
  /// @param reason the reason to record if it is skipped
  /// @param nextDue as in [SkipOccurrences]
  record DeferOccurrence(SlotEntry entry, long fence, String reason, @Nullable Instant nextDue)
      implements Command {}

  /// Applies the overlap policy `replace`: the earlier open occurrences end as cancelled, or as
  /// unknown if the job is at-most-once and they may have been delivered. The occurrences in
  /// `inFlight` (see [CancelJob]) are being aborted, and end when their attempts are recorded.
  ///
  /// @param entry the entry of the replacing occurrence
  /// @param fence as in [SkipOccurrences], but never 0
  record ReplaceOccurrences(
      JobId id, SlotEntry entry, long fence, List<Instant> inFlight, String reason)
      implements Command {
    public ReplaceOccurrences {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Purges at most `limit` rows: finished jobs and history older than `before`, and idempotency
  /// keys older than `keysBefore`.
  ///
  /// @param auditBefore the cutoff for the audit log; null to keep all of it
  record PurgeHistory(Instant before, Instant keysBefore, int limit, @Nullable Instant auditBefore)
      implements Command {}

  /// Purges these executions before their retention ends, if they are still recorded as completed.
  /// A completed one-time job is purged with its last execution.
  record PurgeSuccesses(List<Recorded> executions) implements Command {
    public PurgeSuccesses {
      executions = List.copyOf(executions);
    }
  }

  /// Records the version of the time zone data that the delivering node uses from now on. The
  /// version is stored with each job's next occurrence, and has no other effect.
  record NoteZoneData(String version) implements Command {}

  /// Makes every replica hash its content at this log position for comparison. Changes nothing.
  record CheckContent() implements Command, ClientCommand<Reply.Done> {}

  /// What happens after an attempt.
  sealed interface Verdict {
    /// The occurrence ends.
    ///
    /// @param reason null if the attempt's result explains the outcome
    record Final(Outcome outcome, @Nullable String reason) implements Verdict {
      /// Creates a verdict that needs no reason.
      public Final(Outcome outcome) {
        this(outcome, null);
      }
    }

    /// The occurrence is retried at `at`.
    record Retry(Instant at) implements Verdict {}
  }
}
