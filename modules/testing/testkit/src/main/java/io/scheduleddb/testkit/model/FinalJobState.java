package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.ExecutionState.Untimed;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The state of one job on the leader after the quiet period.
///
/// @param stored the job in the store, or null if it doesn't exist
/// @param seen the job as the API returns it
/// @param executions its executions, including purged ones, oldest first
/// @param held the due times of the executions that the job's pause holds
/// @param now the leader's clock
public record FinalJobState(
    @Nullable Job stored,
    @Nullable Job seen,
    List<Execution> executions,
    List<Instant> held,
    Instant now) {
  /// A history that waits for a retry can last a day, in which a job can run 40,000 times.
  private static final int ALL = 1_000_000;

  public static FinalJobState of(JobHistory history, SimulatedNode leader, PurgedSuccesses purged) {
    Job job = leader.reader().job(history.id());
    if (job == null) {
      return new FinalJobState(null, null, List.of(), List.of(), leader.clock());
    }
    return new FinalJobState(
        job,
        leader.scheduling().job(history.id(), Consistency.LOCAL),
        purged.executions(job, leader.reader(), ALL).reversed(),
        leader.reader().entries(job.number()).stream()
            .filter(entry -> entry.state() == Untimed.HELD && job.status() == JobStatus.PAUSED)
            .map(SlotEntry::due)
            .toList(),
        leader.clock());
  }

  public Job job() {
    return Objects.requireNonNull(stored);
  }

  /// Returns the due times that count toward `max_occurrences`, which excludes missed ones.
  public List<Instant> counted() {
    return executions.stream()
        .filter(execution -> execution.outcome() != Outcome.MISSED)
        .map(Execution::due)
        .toList();
  }

  /// Returns the due times that the dispatcher processed and that count toward `max_occurrences`.
  public List<Instant> processed() {
    return executions.stream()
        .filter(each -> each.outcome() != Outcome.MISSED && each.outcome() != Outcome.CANCELLED)
        .map(Execution::due)
        .toList();
  }

  /// Returns the due times of all executions, oldest first.
  public Set<Instant> recorded() {
    return executions.stream()
        .map(Execution::due)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
