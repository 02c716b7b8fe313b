package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.AttemptDiagnostics;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.step.Passes;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import io.scheduleddb.scheduler.statemachine.core.Leases;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Extends and ends leases. A lease is an attempt, which is recorded when the lease ends.
final class LeaseTransitions {
  private static final int ACCEPTED = 202;

  private LeaseTransitions() {}

  static Reply setKey(LeaseCommand.SetLeaseKey set, ApplyContext context) {
    if (context.writer().leases().tokenKey() == null) {
      context.writer().leases().tokenKey(set.key());
    }
    return new Reply.Done();
  }

  static Reply extend(LeaseCommand.ExtendLease extend, ApplyContext context) {
    StoredLease lease = Leases.open(extend.lease(), context);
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
    StoredLease lease = Leases.open(expire.lease(), context);
    if (lease == null
        || !lease.timing().expiresAt().equals(expire.expiresAt())
        || expire.term() < context.position().term()
        || context.now().isAfter(expire.decidedAt().plus(LeaseCommand.ExpireLease.MAX_AGE))) {
      return new Reply.Stale();
    }
    String crash = CrashReports.stackTrace(lease, context);
    String message = CrashReports.expiryMessage(lease, crash, context);
    Attempt attempt =
        attempt(lease, null, ErrorType.LEASE_EXPIRED, message, null, context)
            .with(new AttemptDiagnostics(expire.traceId(), null));
    if (PrefetchRules.isReleasedAtExpiry(lease, context)) {
      context.telemetry().leaseEnded(attempt);
      context.putNote(lease.job(), lease.due(), ExecutionNote.EXPIRED_AHEAD, lease.fence());
      LeaseReleases.release(lease, Duration.ZERO, context);
    } else {
      if (crash == null) {
        AttemptOutputs.expired(lease, context);
      }
      end(lease, Phase.EXPIRED, attempt, expire.verdict(), false, context);
    }
    return new Reply.Done();
  }

  /// Returns the record of a lease that ends now.
  static Attempt attempt(
      StoredLease lease,
      @Nullable String result,
      @Nullable ErrorType error,
      @Nullable String message,
      LeaseReport.@Nullable Fail fail,
      ApplyContext context) {
    StoredLease.Timing timing = lease.timing();
    Duration retryAfter = fail == null ? null : fail.retryAfter();
    int status =
        fail != null && fail.isRateLimited()
            ? ThrottledReceivers.TOO_MANY_REQUESTS
            : lease.isOfWorker() ? 0 : ACCEPTED;
    return new Attempt(
        lease.attempt(),
        lease.holder().node(),
        lease.fence(),
        timing.lateness(),
        new Attempt.Result(
            timing.leasedAt(), context.now(), status, result, error, message, retryAfter),
        timing.waited(),
        context.has(LogFeature.ATTEMPT_OUTPUT) ? lease.holder().worker() : null);
  }

  /// Records and counts a lease that has ended in a suspension.
  static void recordPass(Job job, StoredLease lease, ApplyContext context) {
    Attempt pass = attempt(lease, null, null, null, null, context);
    context.counts().suspended(job, pass);
    CrashIsolation.clear(lease, context);
    if (context.has(LogFeature.PASSES)) {
      Passes passes =
          context
              .notes()
              .passes(lease.job(), lease.due())
              .plus(
                  new Passes.Pass(
                      lease.attempt(),
                      lease.fence(),
                      pass.result().startedAt(),
                      pass.result().responseTime()));
      context.putNote(lease.job(), lease.due(), Passes.NOTE, passes);
    }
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
    Verdict effective =
        stopped
            ? new Verdict.Final(Outcome.CANCELLED, Leases.stopReason(lease))
            : atMostOnce(
                CrashIsolation.leaseEnded(
                    job, entry, lease, phase == Phase.EXPIRED, verdict, context),
                phase,
                entry,
                context);
    if (effective instanceof Verdict.Retry
        || (attempt.result().errorType() != null && lease.progress().checkpoint() != null)) {
      context.writer().leases().put(lease.in(phase));
    }
    context.executions().remove(entry);
    Leases.free(lease, context);
    ErrorType error = attempt.result().errorType();
    if (error != null && error.isOfLease()) {
      context.effects().add(new Inbox.Message.LeaseFailed(job.bare(), entry, attempt, effective));
    }
    AttemptTransitions.conclude(
        job, new ExecutionCommand.RecordAttempt(entry, attempt, effective, pauseJob), context);
  }

  /// Prevents the retry of an attempt that began while its job was at-most-once, as for a call.
  private static Verdict atMostOnce(
      Verdict verdict, Phase phase, SlotEntry entry, ApplyContext context) {
    return verdict instanceof Verdict.Retry
            && context.note(entry, ExecutionNote.AT_MOST_ONCE) != null
        ? new Verdict.Final(phase == Phase.EXPIRED ? Outcome.UNKNOWN : Outcome.FAILED)
        : verdict;
  }
}
