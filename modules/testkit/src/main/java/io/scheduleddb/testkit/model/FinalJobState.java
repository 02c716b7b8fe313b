package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The state of one job on the leader after the quiet period.
///
/// @param stored the job in the store, or null if it doesn't exist
/// @param seen the job as the API returns it
/// @param ledger its occurrences, oldest first
/// @param now the leader's clock
public record FinalJobState(
    @Nullable Job stored, @Nullable Job seen, List<Execution> ledger, Instant now) {
  private static final int ALL = 10_000;

  public static FinalJobState of(JobHistory history, SimulatedNode leader) {
    Job job = leader.reader().job(history.id());
    if (job == null) {
      return new FinalJobState(null, null, List.of(), leader.clock());
    }
    return new FinalJobState(
        job,
        leader.scheduling().job(history.id(), Consistency.LOCAL),
        leader.reader().executions(job.number(), null, ALL).reversed(),
        leader.clock());
  }

  public Job job() {
    return Objects.requireNonNull(stored);
  }

  /// Returns the due times that count toward `max_occurrences`, which excludes missed ones.
  public List<Instant> counted() {
    return ledger.stream()
        .filter(execution -> execution.outcome() != Outcome.MISSED)
        .map(Execution::due)
        .toList();
  }

  public List<Instant> recorded() {
    return ledger.stream().map(Execution::due).toList();
  }
}
