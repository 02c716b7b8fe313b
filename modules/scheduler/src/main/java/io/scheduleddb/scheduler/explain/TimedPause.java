package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.scheduler.policy.DueTimes;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Predicts which scheduled times run once a job's pause has ended by itself.
///
/// @param next the job's next scheduled time
record TimedPause(JobSpec spec, Instant next, Instant until, Misfire policy, DueTimes dueTimes) {

  /// Returns the job's pause, or null unless it is paused with `until` and has a scheduled time.
  static @Nullable TimedPause of(Job job, DueTimes dueTimes) {
    Pause pause = job.pause();
    Instant next = job.nextDue();
    if (job.status() != JobStatus.PAUSED || pause == null || !pause.ends() || next == null) {
      return null;
    }
    return new TimedPause(job.spec(), next, pause.until(), job.pausePolicy(), dueTimes);
  }

  /// Returns whether a scheduled time is still to come, and isn't dropped by the pause.
  boolean keeps(Instant due) {
    if (due.isBefore(next)) {
      return false;
    }
    return due.isAfter(lastCovered())
        || switch (policy) {
          case FIRE_ALL -> true;
          case FIRE_LAST -> dueTimes.span(spec, due, lastCovered()).dues().size() == 1;
          case SKIP -> false;
        };
  }

  /// Returns an instant up to which exactly one scheduled time is kept, and after which all are.
  ///
  /// @param kept any scheduled time that the pause keeps
  Instant afterFirstKept(Instant kept) {
    if (next.isAfter(lastCovered())) {
      return next;
    }
    return switch (policy) {
      case FIRE_ALL -> next;
      case FIRE_LAST -> lastCovered();
      case SKIP -> Objects.requireNonNullElse(dueTimes.next(spec, lastCovered()), kept);
    };
  }

  /// A time isn't covered if jitter delays its start beyond the pause.
  private Instant lastCovered() {
    return until.minus(spec.offset());
  }
}
