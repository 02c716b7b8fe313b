package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.step.StepLimits;

/// How far executions that have begun may exceed a quota of their namespace. Without this, a full
/// namespace would refuse the work that makes room in it. Each use leaves room for the later ones,
/// which it needs in order to finish. A change needs a new log format.
///
/// Executions that shared one margin could use it up before any of them finishes. Each therefore
/// gets a credit that grows faster than its own steps, so the one that has stored the most can go
/// on, finish, and free them. Credits don't add up, because each is compared with the total usage.
public enum Overdraft {
  NONE,
  CHILDREN,
  STEPS,
  /// The only open child of its parent, which can thus proceed however much steps have taken.
  ONLY_CHILD,
  /// A result that a parent or a dependent needs.
  RESULTS;

  /// Room for the children of one execution to have results of the maximum total size.
  private static final long MIN_RESULT_BYTES = 4L * StepLimits.MAX_TOTAL_CHILD_RESULT_BYTES;

  /// A refused parent snoozes for 30 seconds, so a tenth of a small quota would make parents crawl.
  private static final long MIN_CHILDREN = 200;

  /// A lower quota is meant to keep a namespace nearly empty, and allows only one more job.
  private static final long TINY_QUOTA_JOBS = 10;

  /// Returns the usage that is allowed under `max_bytes`.
  public long bytes(long maxBytes) {
    long forSteps = Math.max(maxBytes / 5, StepLimits.MAX_VALUE_BYTES);
    return saturated(
        maxBytes,
        switch (this) {
          case NONE -> 0;
          case CHILDREN -> maxBytes / 10;
          case STEPS -> forSteps;
          case ONLY_CHILD -> 2 * forSteps;
          case RESULTS -> Math.max(maxBytes, MIN_RESULT_BYTES);
        });
  }

  /// Returns how much of a write counts toward [#bytes], after the credit of an execution that has
  /// `storedBytes` of steps. A step's own size doesn't count, so that it is known before the step
  /// runs whether there is room.
  public long counted(long bytes, long storedBytes) {
    return switch (this) {
      case NONE, RESULTS -> bytes;
      case CHILDREN, ONLY_CHILD -> bytes - 2 * storedBytes;
      case STEPS -> -2 * storedBytes;
    };
  }

  /// Returns the number of jobs that is allowed under `max_jobs`.
  public long jobs(long maxJobs) {
    long least = maxJobs < TINY_QUOTA_JOBS ? 1 : MIN_CHILDREN;
    return saturated(maxJobs, this == NONE ? 0 : Math.max(least, Math.ceilDiv(maxJobs, 10)));
  }

  private static long saturated(long quota, long more) {
    return quota + Math.min(more, Long.MAX_VALUE - quota);
  }
}
