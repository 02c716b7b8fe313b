package io.scheduleddb.api.service;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.Passes;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The input and output of an execution, which are too large for lists.
///
/// @param input null unless the requested attempt is a worker's
/// @param ownPayload the JSON payload that further attempts get instead of the job's, or null
/// @param attempts the details of the attempts that were leases, by number
/// @param omitted the attempts whose details weren't read, to limit the size of the response
/// @param log the log of the attempt in progress, or null
/// @param parent null unless the job is a child
/// @param completedJob whether the execution has completed a one-time job, which is unchanged since
/// @param lease the open lease, or null
/// @param traceId that of the attempt in progress, if it is sampled
public record ExecutionDetails(
    @Nullable Input input,
    @Nullable String ownPayload,
    Map<Integer, OfAttempt> attempts,
    Set<Integer> omitted,
    @Nullable String log,
    @Nullable ParentLink parent,
    boolean completedJob,
    Passes passes,
    @Nullable StoredLease lease,
    @Nullable String traceId) {

  /// What a handler received, or will receive.
  ///
  /// @param queue the qualified name
  /// @param payload JSON text, or null
  /// @param after the JSON array that describes the predecessors, or null
  /// @param jobChanged whether the job was edited after the attempt
  public record Input(
      int attempt,
      String handler,
      String queue,
      @Nullable String payload,
      @Nullable String after,
      boolean jobChanged) {}

  /// @param handler null for a callback
  /// @param output its result is set even if that fits into the excerpt
  public record OfAttempt(@Nullable String handler, AttemptOutput output) {}
}
