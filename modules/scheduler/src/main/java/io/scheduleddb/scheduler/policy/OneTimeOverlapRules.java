package io.scheduleddb.scheduler.policy;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.delivery.SlotEntry.Cause;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import io.scheduleddb.scheduler.coordination.AppliedLog;
import io.scheduleddb.scheduler.coordination.InFlightCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies the overlap policies to one-time jobs.
///
/// A one-time job has several open executions when it is replaced, triggered or redelivered before
/// an execution has ended. The rules for recurring jobs don't fit: they drop executions on the
/// assumption that another one will follow, and they assume that a later scheduled time means a
/// newer execution. A replacement can have any timestamp, and it may be the job's last chance to
/// run.
///
/// Any number of executions of a one-time job can therefore wait. They are parked in the replicated
/// state (`OneTimeOverlapTransitions`), where neither a failover nor a misfire policy can drop
/// them. `skip`, the default, therefore acts like `queue`.
public record OneTimeOverlapRules(JobStore.Reader reader, InFlightCalls calls, AppliedLog log) {
  /// How often a retry or a redelivery checks whether the job's other call has ended.
  static final Duration POLL = Duration.ofMillis(100);

  /// How often an execution that holds a concurrency key checks whether it must still wait. The
  /// dispatcher isn't told when another execution begins to need that key.
  private static final Duration KEY_POLL = Duration.ofSeconds(1);

  /// Returns whether `job` is a one-time job with the policy `skip`.
  public static boolean hasDefaultPolicy(Job job) {
    return !job.spec().schedule().recurring() && job.spec().policies().overlap() == Overlap.SKIP;
  }

  /// Returns whether `job` is a one-time job whose calls must not overlap in any log format.
  public static boolean isExclusive(Job job) {
    Overlap overlap = job.spec().policies().overlap();
    return !job.spec().schedule().recurring()
        && (overlap == Overlap.QUEUE || overlap == Overlap.REPLACE);
  }

  /// Returns the executions among `open` that `entry` ends under the policy `replace`. The job's
  /// current execution replaces all others, whatever their scheduled times. Redeliveries are never
  /// replaced.
  public static Stream<SlotEntry> replaceable(Job job, SlotEntry entry, OpenExecutions open) {
    boolean current = entry.due().equals(job.nextDue());
    return (current ? open : open.before(entry.due()))
        .regular().stream().filter(other -> !other.due().equals(entry.due()));
  }

  /// Returns whether these rules apply to an entry. Most jobs have never changed, and so have no
  /// other execution to look for.
  boolean applyTo(SlotEntry entry, Job job) {
    return isExclusive(job)
        || (hasDefaultPolicy(job)
            && (job.revision() > 1 || !entry.cause().equals(Cause.SCHEDULE))
            && log.has(LogFeature.ONE_PENDING_EXECUTION));
  }

  /// Decides on the first attempt of an execution that is due.
  DispatchDecision evaluate(SlotEntry entry, Job job, Instant now) {
    Overlap overlap = entry.cause().overlapOr(job.spec().policies().overlap());
    if (overlap == Overlap.ALLOW
        || entry.cause().origin().isRedeliveryOrBackfill()
        || calls.isInFlight(job.id(), entry.due())) {
      return new DispatchDecision.Deliver();
    }
    OpenExecutions open = OpenExecutions.of(reader, entry.job());
    if (overlap == Overlap.REPLACE && replacedBy(entry, open).findAny().isPresent()) {
      return new DispatchDecision.Replace(OverlapRules.replacedBy(entry.due()));
    }
    if (entry.cause().requestedOverlap() == Overlap.SKIP
        && isBlocked(entry, job, open.regular(), now)) {
      return DispatchDecision.Skip.one(Outcome.SKIPPED, OverlapRules.STILL_OPEN, null);
    }
    return isBlocked(entry, job, open, now)
        ? new DispatchDecision.Defer(OverlapRules.STILL_OPEN, null)
        : new DispatchDecision.Deliver();
  }

  /// Returns the executions that `entry` replaces. The state machine never ends the job's current
  /// execution in this way, so that execution is included only if it has a call to abort.
  Stream<SlotEntry> replacedBy(SlotEntry entry, OpenExecutions open) {
    // Read the job again, because a trigger changes its current execution without refreshing the
    // dispatcher's copy.
    Job job = reader.job(entry.job());
    if (job == null) {
      return Stream.of();
    }
    return replaceable(job, entry, open)
        .filter(other ->
            !other.due().equals(job.nextDue())
                || other.state() == LEASED
                || calls.isInFlight(job.id(), other.due()));
  }

  /// Returns whether `entry` must wait for another execution among `open`.
  private boolean isBlocked(SlotEntry entry, Job job, OpenExecutions open, Instant now) {
    OpenExecutions unparked = open.timedOr(QUEUED, LEASED);
    OpenExecutions earlier =
        (job.status() == JobStatus.PAUSED ? unparked : open).before(entry.due());
    // A later execution blocks only once it has begun, and without a call or a retry, it is then
    // queued or leased.
    boolean mayBeTimed =
        calls.hasOtherInFlight(job.id(), entry.due()) || reader.nextRetry(entry.job()) != null;
    OpenExecutions later = (mayBeTimed ? unparked : open.in(QUEUED, LEASED)).after(entry.due());
    return earlier.stream().anyMatch(other -> blocks(other, entry, job, now))
        || later.stream().anyMatch(other -> blocks(other, entry, job, now));
  }

  private boolean blocks(SlotEntry other, SlotEntry entry, Job job, Instant now) {
    if (other.state() == LEASED || calls.isInFlight(job.id(), other.due())) {
      return true;
    }
    if (other.cause().origin().isRedeliveryOrBackfill()) {
      return false;
    }
    boolean earlier = other.due().isBefore(entry.due());
    if (other.state() == PARKED) {
      return earlier && job.status() != JobStatus.PAUSED;
    }
    return !other.isFirst() || other.state() == QUEUED || (earlier && !other.at().isAfter(now));
  }

  /// Postpones a call while another call of the job is in flight. This covers the attempts that
  /// [#evaluate] lets through or never sees: retries, redeliveries, and attempts that waited in a
  /// queue. A call whose delegate was lost still counts as in flight, but the attempt that repeats
  /// that call doesn't wait for it.
  DispatchDecision withoutOverlap(
      DispatchDecision decision, SlotEntry entry, Job job, Instant now) {
    boolean delivers =
        decision instanceof DispatchDecision.Deliver
            || decision instanceof DispatchDecision.CatchUp;
    boolean overlaps =
        delivers
            && entry.cause().overlap() != Overlap.ALLOW
            && calls.hasOtherInFlight(job.id(), entry.due())
            && !calls.isInFlight(job.id(), entry.due());
    if (overlaps) {
      return new DispatchDecision.Later(now.plus(POLL));
    }
    if (!delivers || entry.cause().overlap() == Overlap.ALLOW) {
      return decision;
    }
    Stream<SlotEntry> others = OpenExecutions.of(reader, entry.job()).in(QUEUED, LEASED).stream();
    HeldKey key = HeldKey.of(job, entry, reader);
    if (key == null) {
      return others.anyMatch(other -> isLeasedOrReady(other, ticket(other, job)))
          ? new DispatchDecision.Wait()
          : decision;
    }
    return others.anyMatch(other -> blocksHolder(other, job, key, now))
        ? new DispatchDecision.Later(now.plus(KEY_POLL))
        : decision;
  }

  /// Returns whether an execution that holds `key` waits for `other`. A suspended execution counts
  /// as running until it ends, unless it can't get the key back while this one waits.
  private boolean blocksHolder(SlotEntry other, Job job, HeldKey key, Instant now) {
    QueueTicket ticket = ticket(other, job);
    return ticket != null && key.isNeededBy(ticket)
        ? reader.leases().isSuspended(other) && !key.hasOnlyWaitingHolders(now)
        : isLeasedOrReady(other, ticket);
  }

  /// Returns whether an execution is leased, or could be leased by a worker at any moment. One that
  /// still waits for its key doesn't count, because the execution that asks may hold that key.
  private static boolean isLeasedOrReady(SlotEntry other, @Nullable QueueTicket ticket) {
    return other.state() == LEASED
        || (ticket != null && ticket.work() != null && ticket.stage().hasKey());
  }

  private @Nullable QueueTicket ticket(SlotEntry entry, Job job) {
    return reader.queues().standing(job.spec().placement(), entry.job(), entry.due()).ticket();
  }
}
