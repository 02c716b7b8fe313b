package io.scheduleddb.api.namespace;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Queue.Rate;
import org.jspecify.annotations.Nullable;

/// How much of the cluster a namespace may use.
///
/// @param maxJobs how many jobs it may have; 0: no limit of its own
/// @param createRate how many jobs may be created in a span of time; null: no limit
/// @param callRate the same for the calls that its jobs make
/// @param concurrency how many of its calls are under way at once; 0: no limit
/// @param maxBytes the limit of its [Usage]; 0: no limit
public record Quota(
    long maxJobs,
    @Nullable Rate createRate,
    @Nullable Rate callRate,
    int concurrency,
    long maxBytes) {
  /// The highest limit of jobs.
  public static final long MOST_JOBS = 1L << 40;

  /// The highest `maxBytes`: 1 PiB.
  public static final long MAX_BYTES = 1L << 50;

  /// Nothing is limited.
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

  /// Whether it says anything of calls.
  public boolean limitsCalls() {
    return callRate != null || concurrency > 0;
  }
}
