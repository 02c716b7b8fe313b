package io.scheduleddb.scheduler.statemachine;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.HELD;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.LEASED;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionService.RetryEffect;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.ProgressRules;
import io.scheduleddb.scheduler.step.StepRecords;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Forecasts what [RetryTransitions] does to a job, from the committed state.
public record RetryForecast(ProgressRules progress) {

  /// Returns the effect of "retry now".
  ///
  /// @throws ProblemException if the request would be refused
  public RetryEffect of(Job job, boolean keepsSleeps) {
    JobStore.Reader store = progress.store();
    List<SlotEntry> open = store.entries(job.number());
    if (job.status() != JobStatus.CANCELLED) {
      if (open.stream().anyMatch(entry -> awaitsRetry(job, entry))) {
        return RetryEffect.STARTS_RETRY;
      }
      if (!keepsSleeps && isSleeping(job, open)) {
        return RetryEffect.ENDS_SLEEP;
      }
    }
    throw new ProblemException(
        RetryTransitions.noRetry(
            job,
            keepsSleeps,
            open.stream().anyMatch(store.leases()::isSuspended),
            open.stream().anyMatch(entry -> isRunning(job, entry))));
  }

  private boolean awaitsRetry(Job job, SlotEntry entry) {
    if (isRunning(job, entry) || progress.store().leases().isSuspended(entry)) {
      return false;
    }
    StoredLease lease = progress.store().leases().lease(entry.job(), entry.due());
    boolean isReleased =
        lease != null
            && lease.phase() == StoredLease.Phase.RELEASED
            && lease.attempt() == entry.attempt();
    return isReleased ? entry.state() != HELD : !entry.isFirst();
  }

  private boolean isRunning(Job job, SlotEntry entry) {
    return entry.state() == LEASED
        || (job.spec().target() instanceof Target.Http
            && progress.of(entry, job.id(), job.status()) instanceof ExecutionProgress.Running);
  }

  private boolean isSleeping(Job job, List<SlotEntry> open) {
    List<SlotEntry> leased = open.stream().filter(entry -> entry.state() == LEASED).toList();
    Problem tooMany = RetryTransitions.tooManyWaits(job, leased, this::steps);
    if (tooMany != null) {
      throw new ProblemException(tooMany);
    }
    return leased.stream()
        .filter(progress.store().leases()::isSuspended)
        .flatMap(entry -> Stream.ofNullable(steps(entry)))
        .anyMatch(Suspensions::hasSleep);
  }

  private @Nullable StepRecords steps(SlotEntry entry) {
    return StepRecords.of(progress.store().notes(), entry.job(), entry.due());
  }
}
