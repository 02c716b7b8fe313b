package io.scheduleddb.api.dependency;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The jobs that are connected by dependencies, with their states in one run.
///
/// @param due the run's scheduled time; null for one-time jobs, and if there is no run yet
/// @param jobs each job after its predecessors
/// @param truncated whether the graph has more jobs than are listed
public record JobGraph(@Nullable Instant due, List<Member> jobs, boolean truncated) {
  public JobGraph {
    jobs = List.copyOf(jobs);
  }

  /// A job of the graph.
  ///
  /// @param name its display name, or null
  public record Member(JobId id, @Nullable String name, Schedule schedule, Step step) {}

  /// A job's part in the run.
  ///
  /// @param outcome null unless `phase` is `ENDED`
  /// @param due the scheduled time of its execution, or null if it has none yet
  /// @param waitingFor the predecessors that haven't ended
  public record Step(
      Phase phase,
      @Nullable Outcome outcome,
      @Nullable Instant due,
      List<String> waitingFor,
      @Nullable String reason) {
    /// Returns the name of the state in the API.
    public String state() {
      return outcome != null ? outcome.text() : phase.name().toLowerCase(Locale.ROOT);
    }
  }

  public enum Phase {
    /// The job takes no part in the run, or its record has been purged.
    IDLE,
    WAITING,
    SCHEDULED,
    RUNNING,
    RETRYING,
    ENDED
  }
}
