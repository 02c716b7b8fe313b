package io.scheduleddb.api.delivery;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Policies.Overlap;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A pending attempt. An execution has at most one.
///
/// @param slot the slot that contains `at`
/// @param at the planned start. This is the scheduled time plus jitter, or the time of a retry, or
///   the time when the entry was written if the attempt was already due. While the start is
///   unknown, it encodes the [#state].
/// @param job the job's number
/// @param due the scheduled time; together with `job`, it identifies the execution
/// @param attempt 1 for the first attempt
/// @param cause why the execution exists
public record SlotEntry(long slot, Instant at, long job, Instant due, int attempt, Cause cause)
    implements Comparable<SlotEntry> {
  /// What started an execution.
  public enum Origin {
    /// The schedule, at the regular time.
    SCHEDULED,
    /// A user triggered it.
    TRIGGERED,
    /// A user requested a backfill of a past scheduled time.
    BACKFILLED,
    /// A user requested that a finished execution run again.
    REDELIVERED;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }

    /// Returns whether this origin repeats or fills in past work. Such executions wait for regular
    /// executions, and never cause a regular execution to be skipped, queued or replaced.
    public boolean isRedeliveryOrBackfill() {
      return this == BACKFILLED || this == REDELIVERED;
    }
  }

  /// The origin of an execution, and the options that the user requested for it.
  ///
  /// @param overlap overrides the job's overlap policy; null to use the job's
  /// @param before the number of attempts that were made before the user's request. These attempts
  ///   don't count toward the retry limit
  /// @param reason the user's reason, or null
  public record Cause(
      Origin origin, @Nullable Overlap overlap, int before, @Nullable String reason) {
    /// The cause of a regular scheduled execution.
    public static final Cause SCHEDULE = new Cause(Origin.SCHEDULED, null, 0, null);

    /// The cause of a scheduled execution that must not be dropped for waiting: it has waited for
    /// another execution or a resume, or it belongs to the backlog of a dependent job.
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

  /// Creates an entry for a regular scheduled execution.
  public SlotEntry(long slot, Instant at, long job, Instant due, int attempt) {
    this(slot, at, job, due, attempt, Cause.SCHEDULE);
  }

  public SlotEntry {
    // The entry's key must be identical in memory, in the store and in the log.
    Invariant.check(at.getNano() % 1_000_000 == 0, "instant not in whole milliseconds", at);
  }

  /// Hashes only the job and the due time, for speed. The dispatcher looks up each entry about a
  /// dozen times.
  @Override
  public int hashCode() {
    return Long.hashCode(job) * 31 + due.hashCode();
  }

  /// Returns whether this is the first attempt since the execution was scheduled or requested.
  public boolean isFirst() {
    return attempt == cause.before() + 1;
  }

  public ExecutionState state() {
    return ExecutionState.decode(at);
  }

  /// Returns a copy with the given cause.
  public SlotEntry with(Cause cause) {
    return new SlotEntry(slot, at, job, due, attempt, cause);
  }

  /// Defines the order in which entries are stored and delivered.
  @Override
  public int compareTo(SlotEntry other) {
    int order = Long.compare(slot, other.slot);
    order = order != 0 ? order : at.compareTo(other.at);
    order = order != 0 ? order : Long.compare(job, other.job);
    return order != 0 ? order : due.compareTo(other.due);
  }
}
