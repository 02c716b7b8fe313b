package io.scheduleddb.api.store;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Keeps the replaced specs of jobs, so that the request of every recorded attempt can be rebuilt.
/// An attempt stores nothing about its request. Its fence is the log index at its start, so it used
/// the first spec that was replaced at a later index, or else the job's current spec.
///
/// Past specs count as history in a namespace's usage. They are removed with their job, or with the
/// last attempt that may have used them.
public interface PastSpecStore {
  /// The maximum number of past specs of one job. Beyond it, the oldest one is forgotten.
  int MAX_PER_JOB = 100;

  /// The maximum number of attempts that are examined to find out whether a spec was used. If a job
  /// has more, its spec is assumed to have been used.
  int MAX_EXAMINED = 1_000;

  /// How far the clock that started an attempt may be ahead of the log's time.
  Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  /// Write operations, valid only inside [JobStore#write].
  interface Writer {
    /// Records the log index from which past specs are kept. Only the first call has an effect.
    void startAt(long index);

    /// Keeps the spec of `job`, which is about to be replaced, if an attempt may have used it.
    ///
    /// @param index the log index of the replacement
    /// @param inFlight whether an attempt may have started that isn't recorded yet
    void keep(Job job, long index, Instant now, boolean inFlight);

    /// Returns the job's newest past spec that was replaced before the log index `index`, or null.
    @Nullable Replaced before(long job, long index);
  }

  /// A past spec, with the log index and the time of its replacement.
  record Replaced(JobSpec spec, long index, Instant at) {}

  /// Read operations. Thread-safe.
  interface Reader {
    /// Returns the spec that the job's attempt with this fence used, or null if the job doesn't
    /// exist.
    @Nullable Used usedBy(long job, long fence);
  }

  /// The spec that an attempt used.
  ///
  /// @param replaced whether it is no longer the job's current spec
  /// @param certain false if the attempt is older than every known spec, in which case `spec` is
  ///   the oldest known one
  record Used(JobSpec spec, boolean replaced, boolean certain) {}
}
