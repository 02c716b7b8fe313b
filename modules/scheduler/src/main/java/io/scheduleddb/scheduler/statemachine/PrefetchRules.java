package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.RetryBudget;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Decides which executions may wait in a worker, and what the expiry of such a lease costs.
///
/// Such a lease starts later than the server assumes, so no limit may count it. If the worker
/// crashes, nothing shows whether the lease has started. Its execution must therefore be
/// repeatable, and able to wait for the expiry. The expiry uses no attempt, and the next lease
/// isn't granted ahead, so an execution that crashes its worker still runs out of attempts.
final class PrefetchRules {

  private PrefetchRules() {}

  static boolean allows(Job job, SlotEntry entry, ApplyContext context) {
    return !isLimited(job, context)
        && canSpareAttempt(job.spec(), entry, context)
        && !followsExpiry(entry, context)
        && !(context.has(LogFeature.EXPIRY_RELEASES_AHEAD) && dependsOnStart(job.spec()));
  }

  /// Returns whether a response with this execution may lease others ahead. One of them could crash
  /// the worker before this one's outcome has been sent, and this one could crash it again.
  static boolean allowsLaterLeases(Job started, SlotEntry entry, ApplyContext context) {
    return canSpareAttempt(started.spec(), entry, context)
        && !(context.has(LogFeature.EXPIRY_RELEASES_AHEAD) && followsExpiry(entry, context));
  }

  /// Returns whether an expired lease is released instead of failed. A job that has become
  /// at-most-once must not run again.
  static boolean isReleasedAtExpiry(StoredLease lease, ApplyContext context) {
    return lease.mayBeHeld()
        && Objects.requireNonNull(context.writer().job(lease.job())).spec().policies().delivery()
            != Guarantee.AT_MOST_ONCE;
  }

  /// Moves the leases that must start at once to the front of a repeated response.
  static void order(List<Reply.LeasesTaken.Taken> repeated, ApplyContext context) {
    List<Reply.LeasesTaken.Taken> ahead =
        repeated.stream()
            .filter(each -> {
              Job job = Objects.requireNonNull(context.writer().job(each.lease().job()));
              return allows(
                  job, Objects.requireNonNull(context.entry(job, each.lease().due())), context);
            })
            .toList();
    repeated.removeAll(ahead);
    repeated.addAll(ahead);
    repeated.sort(Comparator.comparing(each -> each.lease().holder().isAhead()));
  }

  /// A recurring job is limited by its overlap policy, and its next execution can end its retries.
  private static boolean isLimited(Job job, ApplyContext context) {
    QueuePlacement placement = job.spec().placement();
    Queue queue = context.queues().settings(placement.name());
    String key = placement.key();
    return job.spec().schedule().recurring()
        || queue.concurrency() > 0
        || queue.rate() != null
        || (key != null && (queue.concurrencyOf(key) > 0 || queue.rateOf(key) != null))
        || context.quota(job.id().namespace()).limitsCalls();
  }

  private static boolean canSpareAttempt(JobSpec spec, SlotEntry entry, ApplyContext context) {
    RetryPolicy policy = spec.retry();
    LeaseTerms terms = spec.target().lease();
    int attempt = RetryBudget.countedAttempt(context.notes(), entry);
    if (terms == null
        || spec.policies().delivery() == Guarantee.AT_MOST_ONCE
        || attempt >= policy.maxAttempts()
        || !policy.on().includes(ErrorType.LEASE_EXPIRED, 0)
        || !policy.on().includes(ErrorType.WORK_FAILED, 0)) {
      return false;
    }
    // The computed backoff is a floating-point result, which replicas must not depend on.
    Duration backoff = attempt == 1 ? policy.initialBackoff() : policy.maxBackoff();
    Instant expiry =
        context
            .now()
            .plus(Objects.requireNonNullElse(terms.heartbeatTimeout(), terms.workTimeout()));
    return !RetryRules.isTooLate(expiry.plus(backoff), expiry, policy, entry, context.writer());
  }

  /// Returns whether the job can be missed if it waits for the expiry, or frees its unique key when
  /// it is leased.
  private static boolean dependsOnStart(JobSpec spec) {
    Policies policies = spec.policies();
    return policies.misfireMaxAge() != null
        || (policies.unique() instanceof Uniqueness(_, _, var release)
            && release == Uniqueness.Release.STARTED)
        || (policies.misfire() == Policies.Misfire.SKIP
            && policies.workerAbsence() == Policies.WorkerAbsence.MISFIRE);
  }

  private static boolean followsExpiry(SlotEntry entry, ApplyContext context) {
    // Only an execution that has been leased before has a lease, which saves a query for the note.
    if (context.writer().leases().lease(entry.job(), entry.due()) != null
        && context.note(entry, ExecutionNote.EXPIRED_AHEAD) != null) {
      return true;
    }
    List<Attempt> attempts =
        entry.attempt() == 1
            ? List.of()
            : context.writer().lastAttempts(entry.job(), entry.due(), 1);
    return !attempts.isEmpty()
        && attempts.getLast().result().errorType() == ErrorType.LEASE_EXPIRED;
  }
}
