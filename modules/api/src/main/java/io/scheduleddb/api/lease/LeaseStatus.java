package io.scheduleddb.api.lease;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// An open lease as readers see it, without its token and checkpoint.
///
/// @param queue the qualified name of the job's queue, if it has one
/// @param handler null for the lease of a callback
/// @param heartbeatAt null before the first heartbeat
public record LeaseStatus(
    JobId job,
    Instant due,
    int attempt,
    @Nullable String queue,
    @Nullable String handler,
    @Nullable String worker,
    long fence,
    Instant leasedAt,
    @Nullable Instant heartbeatAt,
    Instant expiresAt,
    @Nullable Double progress,
    @Nullable String message,
    @Nullable StopReason stop) {

  /// The leases to list.
  ///
  /// @param namespace null for all namespaces
  /// @param queues qualified names; empty for any queue or none
  /// @param jobs empty for any job
  /// @param labels the labels that the job must have
  public record Filter(
      @Nullable NamespaceName namespace,
      Set<String> queues,
      Set<JobId> jobs,
      Map<String, String> labels) {}

  /// A position in the list, which is ordered by job number and then by scheduled time.
  public record Position(long job, Instant due) {}
}
