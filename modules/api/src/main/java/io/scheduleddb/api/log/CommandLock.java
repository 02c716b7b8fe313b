package io.scheduleddb.api.log;

import io.scheduleddb.api.job.JobId;

/// The calls that must not start from the time that a command is proposed until it is applied.
public sealed interface CommandLock {
  /// The calls of one job.
  record OfJob(JobId id) implements CommandLock {}

  /// The calls of the jobs in one queue.
  record OfQueue(String name) implements CommandLock {}

  /// All calls.
  record OfAllJobs() implements CommandLock {}
}
