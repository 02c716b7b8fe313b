package io.scheduleddb.api.lease;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The open leases of a queue.
///
/// @param leased the number of leases, including those of callbacks
/// @param holders up to [WorkerStatus#MAX_PER_QUEUE] of the workers that hold them
/// @param readySince since when the oldest execution that a worker could lease right now has been
///   waiting; null if there is none, or if a pause or a limit of the queue holds all of them back
public record QueueLeases(long leased, List<WorkerStatus> holders, @Nullable Instant readySince) {
  /// The holders of a queue are found among this many of its leases.
  public static final int MAX_EXAMINED = 2_000;
}
