package io.scheduleddb.api.namespace;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Queue.Rate;
import org.jspecify.annotations.Nullable;

/// The resource limits of a namespace.
///
/// @param maxJobs the maximum number of jobs; 0 for no namespace-specific limit
/// @param createRate the rate limit for creating jobs; null for none
/// @param callRate the rate limit for calls; null for none
/// @param concurrency the maximum number of calls in flight; 0 for no limit
/// @param maxBytes the limit of its [Usage]; 0 for no limit
public record Quota(
    long maxJobs,
    @Nullable Rate createRate,
    @Nullable Rate callRate,
    int concurrency,
    long maxBytes) {
  /// The highest `maxJobs`.
  public static final long MOST_JOBS = 1L << 40;

  /// The highest `maxBytes`: 1 PiB.
  public static final long MAX_BYTES = 1L << 50;

  /// No limits.
  public static final Quota NONE = new Quota(0, null, null, 0);

  public Quota {
    Invariant.check(maxJobs >= 0 && maxJobs <= MOST_JOBS, "limit of jobs", maxJobs);
    Invariant.check(
        concurrency >= 0 && concurrency <= Queue.MAX_CONCURRENCY, "concurrency", concurrency);
    Invariant.check(maxBytes >= 0 && maxBytes <= MAX_BYTES, "limit of bytes", maxBytes);
  }

  /// Creates a quota without a byte limit.
  public Quota(long maxJobs, @Nullable Rate createRate, @Nullable Rate callRate, int concurrency) {
    this(maxJobs, createRate, callRate, concurrency, 0);
  }

  /// Returns whether the quota limits the rate or concurrency of calls.
  public boolean limitsCalls() {
    return callRate != null || concurrency > 0;
  }
}
