package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.ExecutionProgress.Waiting;
import io.scheduleddb.api.service.Obstacle;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.step.AwaitedWaits;
import io.scheduleddb.scheduler.step.StepRecords;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Derives the [ExecutionProgress] of open executions at one moment. The start of a call isn't
/// replicated, so only the leader can tell a call in flight from one that waits for a limit. Other
/// nodes report both as running.
///
/// @param leads whether this node is the leader
public record ProgressRules(
    Instant now,
    boolean deliveriesPaused,
    boolean leads,
    JobLocks jobLocks,
    JobStore.Reader store) {
  public ExecutionProgress of(SlotEntry entry, JobId id, JobStatus status) {
    return switch (entry.state()) {
      case ExecutionState.Timed(Instant at) when at.isAfter(now) ->
          entry.isFirst() ? new ExecutionProgress.NotDue(at) : new ExecutionProgress.Retrying(at);
      case ExecutionState.Timed _ -> due(entry, id);
      case ExecutionState.Untimed.LEASED -> leased(entry);
      case ExecutionState.Untimed.QUEUED -> new Waiting(Obstacle.Kind.QUEUE);
      case ExecutionState.Untimed.HELD -> new Waiting(Obstacle.Kind.JOB_PAUSED);
      case ExecutionState.Untimed.PARKED ->
          new Waiting(
              status == JobStatus.PAUSED
                  ? Obstacle.Kind.JOB_PAUSED
                  : Obstacle.Kind.EARLIER_EXECUTION);
    };
  }

  /// Replaces the kind of a wait by that of its first obstacle. This reads the store, so [#of]
  /// leaves it out for the entries that a search only examines.
  public ExecutionProgress refined(ExecutionProgress progress, SlotEntry entry) {
    return progress instanceof Waiting
        ? new Waiting(obstacles().of(entry).getFirst().kind())
        : progress;
  }

  public ObstacleRules obstacles() {
    return new ObstacleRules(store, now);
  }

  private ExecutionProgress leased(SlotEntry entry) {
    StoredLease lease = store.leases().lease(entry.job(), entry.due());
    if (lease == null || !lease.isSuspended()) {
      return new ExecutionProgress.Running();
    }
    if (store.notes().note(entry.job(), entry.due(), ExecutionNote.HELD_SINCE) != null) {
      return new ExecutionProgress.SuspendedInPause();
    }
    StepRecords records = StepRecords.of(store.notes(), entry.job(), entry.due());
    List<StoredStep> waits = records == null ? List.of() : AwaitedWaits.of(records);
    List<StoredStep.Kind> kinds = waits.stream().map(StoredStep::kind).toList();
    Instant until =
        Stream.concat(
                waits.stream().map(StoredStep::until),
                Stream.ofNullable(records == null ? null : records.state().snoozedUntil))
            .filter(Objects::nonNull)
            .min(Instant::compareTo)
            .orElse(lease.timing().expiresAt());
    return new ExecutionProgress.Suspended(
        Stream.of(StoredStep.Kind.EVENT, StoredStep.Kind.CHILDREN)
            .filter(kinds::contains)
            .findFirst()
            .orElse(StoredStep.Kind.SLEEP),
        until);
  }

  private ExecutionProgress due(SlotEntry entry, JobId id) {
    boolean isRunning = leads ? jobLocks.calls().isInFlight(id, entry.due()) : !deliveriesPaused;
    return isRunning
        ? new ExecutionProgress.Running()
        : new Waiting(deliveriesPaused ? Obstacle.Kind.DELIVERIES_PAUSED : Obstacle.Kind.CAPACITY);
  }
}
