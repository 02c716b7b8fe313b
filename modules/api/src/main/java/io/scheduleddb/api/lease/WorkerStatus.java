package io.scheduleddb.api.lease;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// A worker that polls a queue or holds some of its leases.
///
/// @param name empty for all the workers that give no name
/// @param handlers sorted
/// @param leased the number of leases that it holds
/// @param lastSeen the time of its latest poll, lease or heartbeat
public record WorkerStatus(String name, List<String> handlers, long leased, Instant lastSeen) {
  /// The most workers that are shown for a queue.
  public static final int MAX_PER_QUEUE = 100;

  public WorkerStatus {
    // A resumable worker offers two forms of each handler.
    handlers = handlers.stream().distinct().sorted().limit(2L * LeaseRequest.MAX_HANDLERS).toList();
  }

  /// Combines two observations of the same worker.
  public WorkerStatus plus(WorkerStatus other) {
    return new WorkerStatus(
        name,
        Stream.concat(handlers.stream(), other.handlers.stream()).toList(),
        leased + other.leased,
        lastSeen.isAfter(other.lastSeen) ? lastSeen : other.lastSeen);
  }
}
