package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Opens, stops and ends leases. A lease is an attempt, which is recorded when the lease ends.
///
/// Invariant: an execution is `LEASED` exactly if its [StoredLease] is open.
final class LeaseTransitions {
  private static final int ACCEPTED = 202;

  private LeaseTransitions() {}

  static Reply setKey(LeaseCommand.SetLeaseKey set, ApplyContext context) {
    if (context.writer().leases().tokenKey() == null) {
      context.writer().leases().tokenKey(set.key());
    }
    return new Reply.Done();
  }

  /// Returns a new lease for an entry's attempt, with the checkpoint of the previous lease.
  static StoredLease create(
      Job job,
      SlotEntry entry,
      long fence,
      StoredLease.Holder holder,
      StoredLease.Timing timing,
      ApplyContext context) {
    StoredLease previous = context.writer().leases().lease(entry.job(), entry.due());
    StoredLease.Progress progress =
        new StoredLease.Progress(
            null, null, previous == null ? null : previous.progress().checkpoint());
    StoredLease lease =
        new StoredLease(
            entry.job(), entry.due(), entry.attempt(), fence, holder, timing, progress, Phase.OPEN);
    return job.status() == JobStatus.CANCELLED ? lease.cancelling(job.reason()) : lease;
  }

  /// Stores the lease of an execution that has just become `LEASED`.
  static void begin(
      Job job, StoredLease lease, @Nullable QueueTicket ticket, ApplyContext context) {
    context.writer().leases().put(lease);
    context.events().expiresAt(lease.timing().expiresAt());
    if (ticket != null && ticket.placement().key() == null) {
      context.writer().queues().remove(ticket);
    } else if (ticket != null) {
      context.writer().queues().put(ticket.with(null).at(Stage.LEASED));
    }
    if (ticket != null && !ticket.placement().name().equals(lease.holder().queue())) {
      context.free(ticket.placement()); // The job was moved to another queue during its call.
    }
    ExecutionTransitions.markInProgress(job, context);
  }

  /// Opens the lease of a callback whose receiver has responded with 202. The entry has been
  /// removed.
  static void accepted(
      Job job, SlotEntry entry, Attempt call, LeaseTerms terms, ApplyContext context) {
    StoredLease.Holder holder =
        new StoredLease.Holder(call.node(), job.spec().placement().name(), null, null, null, false);
    Duration lateness = call.lateness().truncatedTo(ChronoUnit.MILLIS);
    StoredLease.Timing timing =
        StoredLease.Timing.starting(context.now(), terms, lateness, call.waited());
    context.executions().restore(job, entry, entry.attempt(), LEASED);
    begin(
        job,
        create(job, entry, call.fence(), holder, timing, context),
        context.ticket(entry),
        context);
  }

  /// Opens the lease of a callback whose report has overtaken the record of its call.
  static StoredLease openEarly(Job job, SlotEntry entry, ApplyContext context) {
    Grant grant = context.writer().grant(entry.slot());
    String node = grant == null || grant.owners().isEmpty() ? "" : grant.owners().getFirst();
    StoredLease.Holder holder =
        new StoredLease.Holder(node, job.spec().placement().name(), null, null, null, true);
    LeaseTerms terms = EarlyLeaseTerms.of(job, entry, context);
    StoredLease.Timing timing =
        StoredLease.Timing.starting(context.now(), terms, Duration.ZERO, Duration.ZERO);
    StoredLease lease = create(job, entry, context.position().index(), holder, timing, context);
    context.executions().move(job, entry, LEASED);
    begin(job, lease, context.ticket(entry), context);
    return lease;
  }

  /// Applies the record of a call whose entry is gone. It counts only if a heartbeat has opened the
  /// lease early. A response other than 202 then ends the attempt as usual. Without a response, the
  /// lease continues, because the heartbeat shows that the work has begun.
  static Reply answered(ExecutionCommand.RecordAttempt record, ApplyContext context) {
    Attempt call = record.attempt();
    StoredLease lease =
        open(new LeaseId(record.entry().job(), record.entry().due(), call.number(), 0), context);
    if (lease == null || !lease.holder().awaitsResponse() || call.result().httpStatus() == 0) {
      return new Reply.Stale();
    }
    if (record.verdict() instanceof Verdict.Leased(LeaseTerms terms)) {
      StoredLease.Timing timing = withTerms(lease.timing(), terms);
      context.events().expiresAt(timing.expiresAt());
      StoredLease.Holder holder =
          new StoredLease.Holder(call.node(), lease.holder().queue(), null, null, null, false);
      context
          .writer()
          .leases()
          .put(
              new StoredLease(
                  lease.job(),
                  lease.due(),
                  lease.attempt(),
                  call.fence(),
                  holder,
                  timing,
                  lease.progress(),
                  lease.phase(),
                  lease.cancelReason()));
    } else {
      end(lease, Phase.FAILED, call, record.verdict(), record.pauseJob(), context);
    }
    return new Reply.Done();
  }

  /// Applies the terms of a call to the lease that a heartbeat has opened early. That lease may
  /// have longer timeouts; see [EarlyLeaseTerms].
  private static StoredLease.Timing withTerms(StoredLease.Timing early, LeaseTerms terms) {
    if (early.terms().equals(terms)) {
      return early;
    }
    StoredLease.Timing timing =
        StoredLease.Timing.starting(early.leasedAt(), terms, early.lateness(), early.waited());
    Instant heartbeatAt = early.heartbeatAt();
    return heartbeatAt == null ? timing : timing.beating(heartbeatAt);
  }

  /// Returns the lease with this ID if it is open, and otherwise null.
  static @Nullable StoredLease open(LeaseId id, ApplyContext context) {
    StoredLease lease = context.writer().leases().lease(id.job(), id.due());
    return lease != null && lease.phase().isOpen() && lease.id().equals(id) ? lease : null;
  }

  /// Asks the holder of an entry's lease, if it has one, to stop because of a cancel. The execution
  /// stays open until the holder reports or the lease expires.
  static void cancel(SlotEntry entry, @Nullable String reason, ApplyContext context) {
    StoredLease lease = leaseOf(entry, context);
    if (lease != null && lease.phase() != Phase.CANCELLING) {
      context.writer().leases().put(lease.cancelling(reason));
    }
  }

  /// Like [#cancel], because a later execution replaces the entry's.
  static void replace(SlotEntry entry, ApplyContext context) {
    StoredLease lease = leaseOf(entry, context);
    if (lease != null && lease.phase() == Phase.OPEN) {
      context.writer().leases().put(lease.in(Phase.REPLACING));
    }
  }

  private static @Nullable StoredLease leaseOf(SlotEntry entry, ApplyContext context) {
    return entry.state() == LEASED
        ? context.writer().leases().lease(entry.job(), entry.due())
        : null;
  }

  static Reply extend(LeaseCommand.ExtendLease extend, ApplyContext context) {
    StoredLease lease = open(extend.lease(), context);
    if (lease == null) {
      return new Reply.Stale();
    }
    context
        .writer()
        .leases()
        .put(lease.with(lease.timing().extendedTo(extend.until()), lease.progress()));
    return new Reply.Done();
  }

  static Reply expire(LeaseCommand.ExpireLease expire, ApplyContext context) {
    StoredLease lease = open(expire.lease(), context);
    if (lease == null
        || !lease.timing().expiresAt().equals(expire.expiresAt())
        || expire.term() < context.position().term()
        || context.now().isAfter(expire.decidedAt().plus(LeaseCommand.ExpireLease.MAX_AGE))) {
      return new Reply.Stale();
    }
    StoredLease.Timing timing = lease.timing();
    String message =
        timing.workDeadline().isAfter(timing.expiresAt())
            ? "no heartbeat within heartbeat_timeout " + timing.terms().heartbeatTimeout()
            : "not finished within work_timeout " + timing.terms().workTimeout();
    Attempt attempt = attempt(lease, null, ErrorType.LEASE_EXPIRED, message, null, context);
    end(lease, Phase.EXPIRED, attempt, expire.verdict(), false, context);
    return new Reply.Done();
  }

  /// Returns the record of a lease that ends now.
  static Attempt attempt(
      StoredLease lease,
      @Nullable String result,
      @Nullable ErrorType error,
      @Nullable String message,
      @Nullable Duration retryAfter,
      ApplyContext context) {
    StoredLease.Timing timing = lease.timing();
    int status = lease.isOfWorker() ? 0 : ACCEPTED;
    return new Attempt(
        lease.attempt(),
        lease.holder().node(),
        lease.fence(),
        timing.lateness(),
        new Attempt.Result(
            timing.leasedAt(), context.now(), status, result, error, message, retryAfter),
        timing.waited());
  }

  /// Ends an open lease and records its attempt. If the holder was asked to stop, anything but a
  /// success cancels the execution.
  ///
  /// @param phase what the lease becomes if the execution is retried
  static void end(
      StoredLease lease,
      Phase phase,
      Attempt attempt,
      Verdict verdict,
      boolean pauseJob,
      ApplyContext context) {
    context.telemetry().leaseEnded(attempt);
    Job job = Objects.requireNonNull(context.writer().job(lease.job()));
    SlotEntry entry = Objects.requireNonNull(context.entry(job, lease.due()));
    boolean stopped = lease.phase().stop() != null && attempt.result().errorType() != null;
    Verdict effective = stopped ? new Verdict.Final(Outcome.CANCELLED, stopReason(lease)) : verdict;
    if (effective instanceof Verdict.Retry) {
      context.writer().leases().put(lease.in(phase));
    }
    context.executions().remove(entry);
    free(lease, context);
    ErrorType error = attempt.result().errorType();
    if (error != null && error.isOfLease()) {
      context.effects().add(new Inbox.Message.LeaseFailed(job.bare(), entry, attempt, effective));
    }
    ExecutionTransitions.conclude(
        job, new ExecutionCommand.RecordAttempt(entry, attempt, effective, pauseJob), context);
  }

  /// Frees the share of its queue's concurrency that a lease has held.
  static void free(StoredLease lease, ApplyContext context) {
    if (!lease.holder().queue().isEmpty()) {
      context.free(new QueuePlacement(lease.holder().queue(), QueuePlacement.USUAL_PRIORITY, null));
    }
  }

  static @Nullable String stopReason(StoredLease lease) {
    return lease.phase() == Phase.REPLACING
        ? "replaced by a later execution"
        : lease.cancelReason();
  }
}
