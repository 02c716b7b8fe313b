package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.lease.StopReason;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.log.LeaseCommand;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.ExecutionKey;
import io.scheduleddb.testkit.model.SeenLease.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A worker's lease never begins before its due time or its retry time, after a cancel, or against
/// the job's overlap, misfire or retry policy. It has the last checkpoint. After a cancel,
/// heartbeats say `stop` and nothing is retried.
final class LeasesFollowPolicies extends LeasePromise {
  /// The age below which `misfire_max_age` doesn't apply.
  private static final Duration MISFIRE_GRACE = Duration.ofSeconds(10);

  LeasesFollowPolicies(LeaseModel model) {
    super(model);
  }

  @Override
  void polled(LeaseRequest request, List<StoredLease> response, long index) {
    for (StoredLease lease : response) {
      ExecutionKey key = ExecutionKey.of(lease.id());
      SeenLease previous = model.latest.get(key);
      String saved = previous == null ? null : previous.checkpoint;
      check(
          model.redelivered.contains(key)
              || model.withPayload.contains(key.job())
              || Objects.equals(saved, lease.progress().checkpoint()),
          "a lease lacks the last checkpoint",
          lease,
          saved);
    }
  }

  @Override
  void called(ExecutionKey execution, CallSender.Delivery call, Instant now, Duration takes) {
    SeenLease lease = model.latest.get(execution);
    CallSender.Callback callback = call.callback();
    // A call that has connected slowly may arrive after its execution has ended.
    if (callback != null
        && lease != null
        && call.attempt() > lease.id.attempt()
        && !model.redelivered.contains(execution)
        && !model.withPayload.contains(execution.job())) {
      check(
          Objects.equals(lease.checkpoint, callback.checkpoint()),
          "a call lacks the last checkpoint",
          lease);
    }
  }

  @Override
  void leased(SeenLease lease, @Nullable SeenLease previous) {
    LeaseRequest request = lease.request;
    if (request == null) {
      return;
    }
    ExecutionKey key = ExecutionKey.of(lease.id);
    check(
        lease.spec.target() instanceof Target.Worker worker
            && request.handlers().contains(worker.handler())
            && request.queue().equals(lease.spec.placement().name()),
        "a worker got a job that it didn't ask for",
        lease,
        request);
    check(!model.now.isBefore(lease.id.due()), "a lease began before its due time", lease);
    check(!model.cancelled.contains(key), "a cancelled execution was leased", lease);
    if (!model.redelivered.contains(key)) {
      JobStatus status = model.job(key.job()).status();
      check(status != JobStatus.CANCELLED, "a cancelled job was leased", lease);
      checkRetry(lease, previous);
    }
  }

  private void checkRetry(SeenLease lease, @Nullable SeenLease previous) {
    if (previous == null) {
      return;
    }

    check(!model.now.isBefore(previous.notAgainBefore), "a retry began early", lease, previous);
    boolean failed = previous.state == State.FAILED || previous.state == State.EXPIRED;
    check(
        !failed
            || previous.id.attempt() - (allowsReturns(lease) ? previous.shutdowns : 0)
                < lease.spec.retry().maxAttempts(),
        "too many attempts",
        lease);
    check(previous.state != State.COMPLETED, "completed work was leased again", lease);
    check(
        previous.state == State.RELEASED || lease.id.attempt() > previous.id.attempt(),
        "an attempt was leased twice",
        lease);
    check(
        previous.state != State.EXPIRED
            || lease.spec.policies().delivery() != Policies.Guarantee.AT_MOST_ONCE,
        "at-most-once work was leased again after an expiry",
        lease);
  }

  @Override
  void reported(LeaseCommand.Report report, ReportResult result) {
    SeenLease lease = model.find(report.lease());
    if (lease != null
        && report.action() instanceof LeaseReport.Fail fail
        && fail.isShutdown()
        && lease.id.isOfWorker()
        && allowsReturns(lease)
        && result instanceof ReportResult.Accepted accepted) {
      check(accepted.outcome() != Outcome.FAILED, "a shutdown used up an attempt", lease);
    }
    if (lease == null || !lease.cancelled || !lease.isOpen()) {
      return;
    }
    if (result instanceof ReportResult.Extended extended) {
      check(extended.stop() == StopReason.CANCELLED, "a heartbeat didn't say stop", lease);
    } else if (result instanceof ReportResult.Accepted accepted) {
      boolean done = report.action() instanceof LeaseReport.Complete;
      Outcome expected = done ? Outcome.COMPLETED : Outcome.CANCELLED;
      check(accepted.outcome() == expected, "wrong outcome after a cancel", lease, accepted);
    }
  }

  @Override
  void afterEntry(LogEntry entry, List<Reply> replies, JobStore.Reader store) {
    model
        .open()
        .filter(lease -> lease.id.fence() == entry.position().index() && lease.id.isOfWorker())
        .filter(lease -> isScheduled(lease, store))
        .forEach(lease -> checkSchedule(lease, store));
  }

  /// Checks the policies that don't apply to triggered and redelivered executions.
  private void checkSchedule(SeenLease lease, JobStore.Reader store) {
    Policies policies = lease.spec.policies();
    boolean recurring = lease.spec.schedule().recurring();
    boolean first = lease.id.attempt() == 1;

    // Executions that were due during a pause are exempt.
    Duration maxAge = model.everPaused.contains(lease.id.job()) ? null : policies.misfireMaxAge();
    Duration age = Duration.between(lease.id.due(), model.judgedAt(lease.id.due()));
    check(
        !first || maxAge == null || age.compareTo(MISFIRE_GRACE) <= 0 || age.compareTo(maxAge) <= 0,
        "a lease began after misfire_max_age",
        lease);
    if (recurring && policies.overlap() != Policies.Overlap.ALLOW) {
      List<SeenLease> ofJob =
          model
              .open()
              .filter(other -> other.id.job() == lease.id.job() && isScheduled(other, store))
              .toList();
      check(ofJob.size() == 1, "leases overlap against the overlap policy", ofJob);
    }
  }

  private static boolean isScheduled(SeenLease lease, JobStore.Reader store) {
    return store.entries(lease.id.job()).stream()
        .anyMatch(entry ->
            entry.due().equals(lease.id.due())
                && entry.cause().origin() == SlotEntry.Origin.SCHEDULED);
  }

  private static boolean allowsReturns(SeenLease lease) {
    return lease.spec.policies().delivery() == Policies.Guarantee.AT_LEAST_ONCE
        && lease.spec.retry().maxAttempts() > 1;
  }
}
