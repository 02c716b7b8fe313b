package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.RetryPolicy;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.policy.RetryBudget;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/// Decides which executions may wait in a worker. Such a lease expires if the worker crashes, so
/// the execution must be able to spare an attempt. It also starts later than the server assumes, so
/// no limit may count it.
final class PrefetchRules {

  private PrefetchRules() {}

  static boolean allows(Job job, SlotEntry entry, ApplyContext context) {
    return !isLimited(job, context)
        && canSpareAttempt(job.spec(), entry, context)
        && !followsExpiry(entry, context);
  }

  /// Returns whether a response with this execution may lease others ahead. One of them could crash
  /// the worker before this one's outcome has been sent.
  static boolean allowsLaterLeases(Job started, SlotEntry entry, ApplyContext context) {
    return canSpareAttempt(started.spec(), entry, context);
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
  }

  /// A recurring job is limited by its overlap policy, and its next execution can end its retries.
  private static boolean isLimited(Job job, ApplyContext context) {
    QueuePlacement placement = job.spec().placement();
    Queue queue = context.queues().settings(placement.name());
    return job.spec().schedule().recurring()
        || queue.concurrency() > 0
        || queue.rate() != null
        || (placement.key() != null && (queue.keyConcurrency() > 0 || queue.keyRate() != null))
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

  private static boolean followsExpiry(SlotEntry entry, ApplyContext context) {
    List<Attempt> attempts =
        entry.attempt() == 1
            ? List.of()
            : context.writer().lastAttempts(entry.job(), entry.due(), 1);
    return !attempts.isEmpty()
        && attempts.getLast().result().errorType() == ErrorType.LEASE_EXPIRED;
  }
}
