package io.scheduleddb.api.service;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The simulated behavior of a job over a time range. A simulation stores nothing and makes no real
/// calls.
///
/// @param job the job's state at the end
/// @param executions the simulated executions, oldest first
/// @param until the time that the simulation reached
/// @param end why the simulation ended
public record JobSimulation(Job job, List<SimulatedExecution> executions, Instant until, End end) {
  /// The longest time range that can be simulated.
  public static final Duration MAX_SPAN = Duration.ofDays(3_660);

  public JobSimulation {
    executions = List.copyOf(executions);
  }

  /// The scenario to simulate.
  ///
  /// @param from when the job is created
  /// @param outages the periods in which the cluster is down, in order and not overlapping
  /// @param limits overrides the limits of the job's queue; null to use the stored limits
  public record Script(
      Instant from, Instant to, List<Outage> outages, Receiver receiver, @Nullable Queue limits) {
    public Script {
      outages = List.copyOf(outages);
    }
  }

  /// The cluster goes down at `from` and restarts at `to`.
  public record Outage(Instant from, Instant to) {}

  /// The behavior of the simulated receiver.
  ///
  /// @param responseTime how long a response takes; the attempt times out if this exceeds the job's
  ///   timeout
  /// @param failures the number of initial calls that get a 503. All later calls get `status`
  public record Receiver(Duration responseTime, int status, int failures) {}

  /// One simulated execution.
  ///
  /// @param execution its history record, which has no outcome if it was still open at the end
  /// @param calls the times of its calls, including those that a node made but couldn't record
  ///   before it stopped
  public record SimulatedExecution(Execution execution, List<Instant> calls) {
    public SimulatedExecution {
      calls = List.copyOf(calls);
    }
  }

  /// Why a simulation ended.
  public enum End {
    /// The whole time range was simulated.
    COMPLETE,
    /// The job ended.
    OVER,
    /// The limit of executions was reached.
    MOST_EXECUTIONS,
    /// The limit of calls was reached.
    MOST_CALLS,
    /// The simulation took too long.
    TIME;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
