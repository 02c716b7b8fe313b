package io.scheduleddb.api.lease;

import java.time.Instant;

/// Identifies a lease. A token is this ID with a message authentication code.
///
/// @param job the job's number
/// @param fence the fence of a worker's lease. It is 0 for a callback, so that the token is known
///   before anything is logged, and a call that is repeated after a crash has the same token

public record LeaseId(long job, Instant due, int attempt, long fence) {
  public boolean isOfWorker() {
    return fence != 0;
  }
}
