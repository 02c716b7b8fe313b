package io.scheduleddb.testkit.promises;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.model.SeenLease;
import io.scheduleddb.testkit.model.SeenLease.State;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Once the faults have stopped and workers are polling, every execution ends. One that was leased
/// is `completed` if its holder completed it, and its history has the attempt of its last lease.
final class EveryLeaseEnds extends LeasePromise {
  EveryLeaseEnds(LeaseModel model) {
    super(model);
  }

  @Override
  void finished(JobStore.Reader store) {
    for (Job job : model.jobs.values()) {
      List<SlotEntry> open = store.entries(job.number());
      check(open.isEmpty(), "an execution never ended", job.id(), open);
    }
    model.latest.forEach((key, lease) -> {
      if (model.jobs.containsKey(key.job())
          && !model.redelivered.contains(key)
          && !model.purged.of(key.job()).contains(key.due())
          && !wasPostponed(lease, store)) {
        checkOutcome(
            lease, store.outcome(key.job(), key.due()), store.attempts(key.job(), key.due()));
      }
    });
  }

  /// Returns whether work that was released without progress has ended at a new time instead.
  private boolean wasPostponed(SeenLease lease, JobStore.Reader store) {
    return lease.state == State.RELEASED
        && lease.checkpoint == null
        && model.job(lease.id.job()).spec().schedule() instanceof Schedule.Once(var due, _)
        && due.isAfter(lease.id.due())
        && (store.outcome(lease.id.job(), due) != null
            || model.purged.of(lease.id.job()).contains(due));
  }

  private void checkOutcome(SeenLease lease, @Nullable Outcome outcome, List<Attempt> attempts) {
    check(outcome != null, "a leased execution has no outcome", lease);
    check(
        lease.state != State.COMPLETED || outcome == Outcome.COMPLETED,
        "a completion was lost",
        lease,
        outcome);
    boolean atMostOnce = lease.spec.policies().delivery() == Policies.Guarantee.AT_MOST_ONCE;
    check(
        !atMostOnce
            || lease.state != State.EXPIRED
            || outcome == Outcome.UNKNOWN
            || outcome == Outcome.CANCELLED,
        "expired at-most-once work has a definite outcome",
        lease,
        outcome);
    check(
        lease.state == State.RELEASED
            || attempts.stream().anyMatch(attempt -> attempt.number() == lease.id.attempt()),
        "the history lacks the attempt of a lease",
        lease,
        attempts);
  }
}
