package io.scheduleddb.scheduler.explain;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.PauseRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Predicts which scheduled times run once a job's pause has ended.
///
/// @param next the job's next scheduled time
/// @param until when the pause ends by itself, or else the current time
record PausePrediction(
    Job job, Instant next, Instant until, DueTimes dueTimes, JobStore.Reader reader) {
  /// Returns null unless the job is paused and has a scheduled time.
  static @Nullable PausePrediction of(
      Job job, Instant now, DueTimes dueTimes, JobStore.Reader reader) {
    Pause pause = job.pause();
    Instant next = job.nextDue();
    if (job.status() != JobStatus.PAUSED || pause == null || next == null) {
      return null;
    }
    return new PausePrediction(job, next, pause.ends() ? pause.until() : now, dueTimes, reader);
  }

  /// Returns whether a scheduled time is still to come, and isn't dropped by the pause. A pause
  /// without an end keeps the times that a resume would run now.
  boolean keeps(Instant due) {
    if (due.isBefore(next)) {
      return false;
    }
    if (due.isAfter(lastCovered())) {
      return pause().ends();
    }
    return !isTooOld(due)
        && switch (job.pausePolicy()) {
          case FIRE_ALL -> true;
          case FIRE_LAST ->
              dueTimes.span(job.spec(), due, lastCovered()).dues().size() == 1
                  && !PauseRules.expectsStandIn(job, due, reader);
          case SKIP -> false;
        };
  }

  /// Describes the pause to someone who asks about a time that it keeps.
  String description() {
    return pause().ends()
        ? "the job is paused until " + until
        : "the job is paused, and a resume now would run it";
  }

  /// Returns an instant up to which exactly one scheduled time is kept, and after which all are.
  ///
  /// @param kept any scheduled time that the pause keeps
  Instant afterFirstKept(Instant kept) {
    if (next.isAfter(lastCovered())) {
      return next;
    }
    return switch (job.pausePolicy()) {
      case FIRE_ALL -> next;
      case FIRE_LAST -> lastCovered();
      case SKIP -> Objects.requireNonNullElse(dueTimes.next(job.spec(), lastCovered()), kept);
    };
  }

  private boolean isTooOld(Instant due) {
    return pause().followsJob()
        && MisfireRules.isTooOld(job.spec().policies(), Duration.between(due, lastCovered()));
  }

  private Pause pause() {
    return Objects.requireNonNull(job.pause());
  }

  /// A time isn't covered if jitter delays its start beyond the pause.
  private Instant lastCovered() {
    return until.minus(job.spec().offset());
  }
}
