package io.scheduleddb.api.job;

import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A job's pause. It is kept after the job resumes, until the schedule has moved past the paused
/// period.
///
/// @param until for a paused job, when it resumes automatically, or [#OPEN]; for a resumed job, the
///   end of the paused period (inclusive)
/// @param misfire the policy for scheduled times in that period; null if the job is still paused
///   and none was specified
public record Pause(Instant until, @Nullable Misfire misfire) {
  /// The `until` of a pause that lasts until a user resumes the job.
  public static final Instant OPEN = Instant.parse("9999-12-31T23:59:59.999Z");

  /// Returns the policy of a pause for which no request has specified one.
  public static Misfire defaultPolicy(Schedule schedule) {
    return schedule.recurring() ? Misfire.SKIP : Misfire.FIRE_ALL;
  }

  /// Returns whether the pause ends automatically.
  public boolean ends() {
    return !until.equals(OPEN);
  }
}
