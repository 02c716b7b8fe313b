package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The requests, responses, calls and final state of a trial. All instants come from one clock.
///
/// @param end the cutoff; every due time before it must have an outcome in `jobs`
/// @param jobs the jobs that were found at the end, by id
public record History(
    List<Create> creates,
    List<Cancel> cancels,
    List<Read> reads,
    List<Received> deliveries,
    List<Fault> faults,
    Map<String, FinalJob> jobs,
    Instant end) {

  public History {
    creates = List.copyOf(creates);
    cancels = List.copyOf(cancels);
    reads = List.copyOf(reads);
    deliveries = List.copyOf(deliveries);
    faults = List.copyOf(faults);
    jobs = Map.copyOf(jobs);
  }

  /// The result of an operation.
  public enum Kind {
    /// The operation was acknowledged.
    OK,
    /// The operation was rejected and had no effect.
    FAIL,
    /// The operation may or may not have taken effect.
    INFO
  }

  /// A create request.
  ///
  /// @param due the job's first or only due time
  /// @param interval null for a one-time job
  public record Create(
      String job, Instant due, @Nullable Duration interval, Instant responded, Kind kind) {}

  /// A cancel request.
  ///
  /// @param certain whether the response was `cancelled` rather than `in_flight`
  public record Cancel(String job, Instant asked, Instant responded, Kind kind, boolean certain) {}

  /// A linearizable read of a job.
  ///
  /// @param status null if the job wasn't found
  public record Read(
      String job, String node, Instant asked, Instant responded, @Nullable String status) {}

  /// The final state of a job.
  ///
  /// @param createdAt when the job was stored; a recurring job has no execution before this time,
  ///   even if its anchor is earlier
  /// @param rawResponses the node's complete responses for the job and its history
  public record FinalJob(
      String status, Instant createdAt, List<RecordedExecution> executions, String rawResponses) {
    public FinalJob {
      executions = List.copyOf(executions);
    }
  }

  /// An execution in the history.
  ///
  /// @param outcome null while it is open
  public record RecordedExecution(Instant due, @Nullable String outcome) {}
}
