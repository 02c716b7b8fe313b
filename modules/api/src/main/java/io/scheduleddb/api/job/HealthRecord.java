package io.scheduleddb.api.job;

import java.time.Instant;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The stored part of a job's [JobHealth], in addition to its [Streak]. A one-time job has only
/// `resumedAt`. A success clears `unhealthySince` and all later components.
///
/// @param recoveredAt when a success last made the job healthy again
/// @param resumedAt when its last pause ended
/// @param failedDue the scheduled time of the latest execution that failed
/// @param supersededFailures how many failures don't count toward `pause_after_failures`: retries
///   that the next scheduled time ended, and failures before the success of an older run
/// @param lostTimes the number of executions that were skipped or replaced because of another
/// @param replacedSince the start of the first of the executions that have replaced each other
/// @param failingSince since when the attempts of those executions have failed without progress
/// @param expiredAt when the lease of the last of them expired, or null if it ended otherwise
/// @param acknowledgedFailures the failures that acknowledgments have removed from the streak. They
///   still count toward `after` and `pause_after_failures`
/// @param dropped null if no time has been dropped since one last started. A success keeps it
public record HealthRecord(
    @Nullable Instant lastSuccess,
    @Nullable Instant recoveredAt,
    @Nullable Instant resumedAt,
    @Nullable Instant unhealthySince,
    @Nullable Stall stall,
    @Nullable Instant failedDue,
    int supersededFailures,
    int lostTimes,
    @Nullable Instant replacedSince,
    @Nullable Instant failingSince,
    @Nullable Instant expiredAt,
    int acknowledgedFailures,
    @Nullable DroppedTimes dropped) {
  public static final HealthRecord NONE =
      new HealthRecord(null, null, null, null, null, null, 0, 0, null, null, null, 0, null);

  /// Returns the record after a success.
  public HealthRecord succeeded(Instant now) {
    return NONE.copy(it -> {
      it.lastSuccess = now;
      it.recoveredAt = unhealthySince == null ? recoveredAt : now;
      it.resumedAt = resumedAt;
      it.dropped = dropped;
    });
  }

  /// Returns the record after a user has acknowledged a streak.
  public HealthRecord acknowledged(Streak streak) {
    return copy(
            it -> {
              it.failedDue = null;
              it.acknowledgedFailures = failuresSinceSuccess(streak);
            })
        .restarted();
  }

  /// Returns the failures of a streak together with those that were acknowledged before it.
  public int failuresSinceSuccess(Streak streak) {
    return streak.failures() + acknowledgedFailures;
  }

  /// Returns whether an execution that is scheduled after `due` has failed or is stalled.
  public boolean hasTroubleAfter(Instant due) {
    return (failedDue != null && failedDue.isAfter(due))
        || (stall != null && stall.due().isAfter(due));
  }

  /// Returns the record after an execution has failed.
  public HealthRecord failed(Instant due, boolean countsTowardPause, Instant now) {
    return copy(
            it -> {
              it.unhealthySince = unhealthySince == null ? now : unhealthySince;
              it.stall = stall != null && stall.reason() == JobHealth.Reason.PAUSED ? stall : null;
              it.failedDue = due;
              it.supersededFailures += countsTowardPause ? 0 : 1;
            })
        .withoutReplaced();
  }

  /// Returns the record with a stall that began at `since`.
  public HealthRecord stalled(Stall found, Instant since) {
    return copy(it -> {
      it.unhealthySince = unhealthySince == null ? since : unhealthySince;
      it.stall = found;
    });
  }

  /// Returns the record after a stall has ended without a success, which keeps only what outcomes
  /// have shown.
  public HealthRecord restarted() {
    return copy(
            it -> {
              it.unhealthySince = failedDue == null ? null : unhealthySince;
              it.stall = null;
              it.lostTimes = 0;
            })
        .withoutReplaced();
  }

  /// Counts a lost time, up to the most that a rule needs, so that a long stall stops writing.
  public HealthRecord withLostTime() {
    return copy(it -> it.lostTimes = Math.min(lostTimes + 1, NotificationRule.MOST_FAILURES));
  }

  /// Returns a copy in which the next execution doesn't continue any that were replaced.
  public HealthRecord withoutReplaced() {
    return copy(it -> {
      it.replacedSince = null;
      it.failingSince = null;
      it.expiredAt = null;
    });
  }

  /// The mutable fields of a copy; see [#copy].
  public final class Changes {
    public @Nullable Instant lastSuccess = HealthRecord.this.lastSuccess;
    public @Nullable Instant recoveredAt = HealthRecord.this.recoveredAt;
    public @Nullable Instant resumedAt = HealthRecord.this.resumedAt;
    public @Nullable Instant unhealthySince = HealthRecord.this.unhealthySince;
    public @Nullable Stall stall = HealthRecord.this.stall;
    public @Nullable Instant failedDue = HealthRecord.this.failedDue;
    public int supersededFailures = HealthRecord.this.supersededFailures;
    public int lostTimes = HealthRecord.this.lostTimes;
    public @Nullable Instant replacedSince = HealthRecord.this.replacedSince;
    public @Nullable Instant failingSince = HealthRecord.this.failingSince;
    public @Nullable Instant expiredAt = HealthRecord.this.expiredAt;
    public int acknowledgedFailures = HealthRecord.this.acknowledgedFailures;
    public @Nullable DroppedTimes dropped = HealthRecord.this.dropped;

    private Changes() {}
  }

  /// Returns a copy with the fields that `change` assigns.
  public HealthRecord copy(Consumer<Changes> change) {
    Changes it = new Changes();
    change.accept(it);
    return new HealthRecord(
        it.lastSuccess,
        it.recoveredAt,
        it.resumedAt,
        it.unhealthySince,
        it.stall,
        it.failedDue,
        it.supersededFailures,
        it.lostTimes,
        it.replacedSince,
        it.failingSince,
        it.expiredAt,
        it.acknowledgedFailures,
        it.dropped);
  }
}
