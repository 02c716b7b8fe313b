package io.scheduleddb.api.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// Whether the work of a recurring or manual job is being done. The API, filters, metrics and
/// notifications all use this definition.
///
/// @param reason why the job is unhealthy, or null if it is healthy
/// @param since when the trouble began; null if the job is healthy, or has not failed since the
///   upgrade to release 1.4
/// @param detail describes a [Stall], or null. [#of] returns the stored text, which the service
///   replaces by a current one
/// @param lastSuccess when an execution last completed; null if none has since that upgrade
public record JobHealth(
    @Nullable Reason reason,
    @Nullable Instant since,
    @Nullable String detail,
    @Nullable Instant lastSuccess) {

  /// How long work may be stuck before its job is unhealthy.
  public static final Duration PATIENCE = Duration.ofHours(1);

  /// How long an execution may wait for its turn, whatever holds it back.
  public static final Duration LONGEST_WAIT = Duration.ofDays(1);

  /// Why a job is unhealthy. The names are stored, so they must never change.
  public enum Reason {
    /// Its last execution failed.
    FAILED,
    /// Its attempts keep failing without progress.
    FAILING,
    /// Its due execution has no worker.
    NO_WORKER,
    /// An execution that can't start has cost it a scheduled time, or has waited for a day.
    BLOCKED,
    /// An execution has exceeded `overdue_after`, has waited for a day, or has cost it a scheduled
    /// time and has had no outcome for a day, for none of the other reasons.
    OVERDUE,
    /// The server has paused it because of a failure.
    PAUSED;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Returns the health of a job, or null for a one-time job or one that has finished.
  public static @Nullable JobHealth of(Job job) {
    if (!job.spec().schedule().recurring() || job.status().isFinal()) {
      return null;
    }
    HealthRecord record = job.healthRecord();
    Stall stall = record.stall();
    if (stall != null) {
      return new JobHealth(
          stall.reason(), record.unhealthySince(), stall.detail(), record.lastSuccess());
    }
    return job.streak().failures() > 0
        ? new JobHealth(Reason.FAILED, record.unhealthySince(), null, record.lastSuccess())
        : new JobHealth(null, null, null, record.lastSuccess());
  }

  /// Returns whether a job is unhealthy, and no user has paused it.
  public static boolean needsAttention(Job job) {
    JobHealth health = of(job);
    return health != null
        && !health.isHealthy()
        && (job.status() != JobStatus.PAUSED || health.reason == Reason.PAUSED);
  }

  public boolean isHealthy() {
    return reason == null;
  }
}
