package io.scheduleddb.api.job;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Policies.Misfire;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A job's pause. It is kept after the job resumes, until the schedule has moved past the paused
/// period.
///
/// @param until for a paused job, when it resumes automatically, or [#OPEN]; for a resumed job, the
///   end of the paused period (inclusive)
/// @param misfire the policy that a user chose for the scheduled times in that period, or null
/// @param followsJob whether the job's own policies apply instead, as after an outage
public record Pause(Instant until, @Nullable Misfire misfire, boolean followsJob) {
  /// The `until` of a pause that lasts until a user resumes the job.
  public static final Instant OPEN = Instant.parse("9999-12-31T23:59:59.999Z");

  public Pause {
    Invariant.check(misfire == null || !followsJob, "a pause has two policies", until);
  }

  /// Creates a pause that doesn't follow its job.
  public Pause(Instant until, @Nullable Misfire misfire) {
    this(until, misfire, false);
  }

  /// Returns a pause to which the job's own policies apply.
  public static Pause followingJob(Instant until) {
    return new Pause(until, null, true);
  }

  /// Returns a copy with another end.
  public Pause until(Instant other) {
    return new Pause(other, misfire, followsJob);
  }

  /// Returns whether the pause ends automatically.
  public boolean ends() {
    return !until.equals(OPEN);
  }
}
