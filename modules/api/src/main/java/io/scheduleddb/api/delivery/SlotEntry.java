package io.scheduleddb.api.delivery;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.FarFuture;
import io.scheduleddb.api.job.Policies.Overlap;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// One pending attempt. There is at most one for an occurrence.
///
/// @param slot the slot that `at` lies in
/// @param at when the attempt is to start: the due instant and the jitter, the time of a retry, or,
///   for what was already due when it was written, that moment; [FarFuture#PARKED] or
///   [FarFuture#IN_LINE] while nobody knows
/// @param job the number of the job
/// @param due the due instant: with `job`, the identity of the occurrence
/// @param attempt 1 for the first
/// @param cause why there is this occurrence
public record SlotEntry(long slot, Instant at, long job, Instant due, int attempt, Cause cause)
    implements Comparable<SlotEntry> {
  /// Where an occurrence comes from.
  public enum Origin {
    /// From the schedule, at its time.
    SCHEDULED,
    /// A user wanted it at once.
    TRIGGERED,
    /// From the schedule, for a time that was over when a user asked for it.
    BACKFILLED,
    /// It had its outcome, and a user wanted that very one to be tried again.
    REDELIVERED;

    /// The name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /// Whether it makes up for what is past: such occurrences wait for the others, and none of the
    /// others is skipped, queued or replaced because of them.
    public boolean isRepair() {
      return this == BACKFILLED || this == REDELIVERED;
    }
  }

  /// Why there is an occurrence, and what the user wanted of it.
  ///
  /// @param overlap in place of the job's policy; null: as the job has it
  /// @param before attempts that were made before it was asked for: they don't count as retries
  /// @param reason the user's; null when none was given
  public record Cause(
      Origin origin, @Nullable Overlap overlap, int before, @Nullable String reason) {
    /// The schedule.
    public static final Cause SCHEDULE = new Cause(Origin.SCHEDULED, null, 0, null);

    /// The schedule of a one-time job, after the execution has waited for another one. It is late
    /// because of its overlap policy, so the misfire policy doesn't apply.
    public static final Cause DEFERRED = new Cause(Origin.SCHEDULED, Overlap.QUEUE, 0, null);

    public Cause {
      Invariant.check(before >= 0, "attempts before negative", before);
    }

    /// Returns the overlap policy that the user requested for this execution, or null.
    public @Nullable Overlap requestedOverlap() {
      return origin == Origin.SCHEDULED ? null : overlap;
    }

    /// Returns the requested overlap policy, or `ofJob` if there is none.
    public Overlap overlapOr(Overlap ofJob) {
      return Objects.requireNonNullElse(requestedOverlap(), ofJob);
    }
  }

  /// One of the schedule.
  public SlotEntry(long slot, Instant at, long job, Instant due, int attempt) {
    this(slot, at, job, due, attempt, Cause.SCHEDULE);
  }

  public SlotEntry {
    // What it is known by must be the same in memory, in the store and in the log.
    Invariant.check(at.getNano() % 1_000_000 == 0, "instant not in whole milliseconds", at);
  }

  /// There is one for an occurrence at a time. The dispatcher looks up each a dozen times.
  @Override
  public int hashCode() {
    return Long.hashCode(job) * 31 + due.hashCode();
  }

  /// Whether no attempt of it was made, since it was asked for.
  public boolean isFirst() {
    return attempt == cause.before() + 1;
  }

  /// Whether it waits for an earlier occurrence of its job to end.
  public boolean isParked() {
    return at.equals(FarFuture.PARKED);
  }

  /// Whether it waits for its queue, or for other jobs with its key.
  public boolean isInLine() {
    return at.equals(FarFuture.IN_LINE);
  }

  /// The order in which the entries of a slot are kept and delivered.
  @Override
  public int compareTo(SlotEntry other) {
    int order = Long.compare(slot, other.slot);
    order = order != 0 ? order : at.compareTo(other.at);
    order = order != 0 ? order : Long.compare(job, other.job);
    return order != 0 ? order : due.compareTo(other.due);
  }
}
