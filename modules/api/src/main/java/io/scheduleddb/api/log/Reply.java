package io.scheduleddb.api.log;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.secret.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The result of applying a command. A rejection is an ordinary reply, and is the same on every
/// node.
public sealed interface Reply {

  /// The stored job. `created` is false if the same request had already been processed.
  record Stored(Job job, boolean created, Match match) implements Reply {
    public Stored(Job job, boolean created) {
      this(job, created, Match.NONE);
    }

    /// Returns the reply to a request that has found a job instead of storing one. Thousands of
    /// small requests can find large jobs, and every replica holds the replies, so they have only
    /// [JobSpec#summary].
    public static Stored found(Job job, Match match) {
      return new Stored(job.withSpec(job.spec().summary()), false, match);
    }

    /// Returns whether the client's call created the job, with this request or an earlier try.
    public boolean isNewToClient() {
      return created || match == Match.OWN_RETRY;
    }

    public boolean isDuplicate() {
      return match == Match.UNIQUE_KEY;
    }
  }

  /// Why a request returned an existing job.
  enum Match {
    /// It didn't.
    NONE,
    /// The caller repeated their idempotency key.
    IDEMPOTENCY_KEY,
    /// A client library repeated a request with a key or an ID that it had generated.
    OWN_RETRY,
    /// The job has the same ID and content.
    ID,
    /// The job holds the request's `unique_key`.
    UNIQUE_KEY
  }

  /// The stored jobs, in request order.
  record StoredAll(List<Stored> jobs) implements Reply {
    public StoredAll {
      jobs = List.copyOf(jobs);
    }
  }

  /// The cancelled job, as [Job#bare]. If `inFlight` is true, an attempt may still reach the
  /// receiver, and its outcome will be recorded.
  record Cancelled(Job job, boolean inFlight) implements Reply {}

  /// The children of a request.
  ///
  /// @param ids their IDs, in request order
  /// @param created the positions of those that are new
  /// @param total the size of their group
  record ChildrenCreated(List<JobId> ids, Set<Integer> created, int total) implements Reply {}

  /// The job with this number has an event. `applied` is false if the name already had a value.
  record EventSent(long job, boolean applied) implements Reply {}

  /// The job was deleted.
  record Deleted() implements Reply {}

  /// The paused or resumed job, as [Job#bare].
  record Changed(Job job) implements Reply {}

  /// An execution was added for delivery. The job is [Job#bare].
  record Placed(Job job, Instant due, SlotEntry.Origin origin) implements Reply {}

  /// The number of executions added for redelivery or backfill.
  record ExecutionsAdded(int count) implements Reply {}

  /// The stored calendar. `created` is false if it replaced an existing one.
  record CalendarStored(Calendar calendar, boolean created) implements Reply {}

  /// The stored queue. `created` is true if it had no settings before.
  record QueueSet(Queue queue, boolean created) implements Reply {}

  /// The stored namespace. `created` is false if it already existed.
  record NamespaceStored(Namespace namespace, boolean created) implements Reply {}

  /// The stored API key.
  record KeyStored(ApiKey key) implements Reply {}

  /// The stored secret. `created` is false if it already existed.
  record SecretStored(Secret secret, boolean created) implements Reply {}

  /// The deletion of a namespace has begun. `complete` is false if resources remain to be purged.
  record NamespaceDeleted(boolean complete) implements Reply {}

  /// The next due time of the job with this number is current. `moved` is whether it changed.
  record Rescheduled(long job, boolean moved) implements Reply {}

  /// The number of rows or executions that a purge removed.
  record Purged(int count) implements Reply {}

  /// The leases that a worker has taken.
  record LeasesTaken(List<Taken> leases) implements Reply {
    /// @param job null if it must be read from the store. Only the node that answers the worker
    ///   keeps the jobs, to save memory
    /// @param mayBeTriggered false if the execution is known to have no payload of its own, and no
    ///   steps
    public record Taken(StoredLease lease, @Nullable Job job, boolean mayBeTriggered) {}
  }

  /// The result of each report. Every report that changed nothing has [ReportResult.Ended] without
  /// an outcome; the store shows whether it was a repetition.
  record LeasesReported(List<ReportResult> results) implements Reply {}

  /// The command was applied and has no result.
  record Done() implements Reply {}

  /// The command is obsolete, because another command has already changed the state.
  record Stale() implements Reply {}

  /// The request was rejected and changed nothing.
  record Refused(Problem problem) implements Reply {}
}
