package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/// Keeps a change of exclusions from repeating or dropping a run under `exclude_policy:
/// previous_day`.
///
/// A run's *origin* is the time of the schedule that it stands for. Runs only move backward, so an
/// origin before the job's pending time can't still be owed. A change can move an owed run into the
/// past, or move a run that has happened back toward its origin.
///
/// In all methods, `job` is the stored job, and `spec` is what applies after the change.
public record EarlyRunRules(DueTimes dueTimes, JobStore.Reader reader) {
  private static final Duration DAY = Duration.ofDays(1);

  /// Returns the first time up to `now` to which a change moves a run that is still owed, or null.
  public @Nullable Instant pastTime(Job job, JobSpec spec, Instant now) {
    Instant pending = job.nextDue();
    if (!movesBack(spec) || !hasSameSchedule(job, spec) || pending == null) {
      return null;
    }
    Instant earliest = pending.minus(DAY.multipliedBy(JobExclusions.MAX_MOVE_DAYS + 1));
    if (!pending.isAfter(now) || earliest.isAfter(now)) {
      return null;
    }
    Instant first = null;
    DueSource.Search search = dueTimes.search(spec);
    for (Instant due = search.next(earliest);
        due != null && !due.isAfter(now);
        due = search.next(due)) {
      // A job continues with every time after its pending one, so none may be done already.
      first = !isOwed(job, spec, due, pending) ? null : first == null ? due : first;
    }
    return first;
  }

  private boolean isOwed(Job job, JobSpec spec, Instant due, Instant pending) {
    Instant origin = origin(spec, due);
    return origin != null
        && !origin.isBefore(pending)
        && reader.outcome(job.number(), due) == null
        && reader.openExecutions().entry(job.number(), due) == null
        && !hasRunEarly(job, origin);
  }

  /// Returns whether the job has already run early for the origin of `due`.
  public boolean isRepetition(Job job, JobSpec spec, Instant due) {
    Instant origin = movesBack(job.spec()) && hasSameSchedule(job, spec) ? origin(spec, due) : null;
    return origin != null && hasRunEarly(job, origin);
  }

  /// Returns whether `due` has no run only because the job has run for its origin on another day.
  public boolean hasRunOnAnotherDay(Job job, Instant due) {
    Instant origin = movesBack(job.spec()) && !hasRun(job, due) ? origin(job.spec(), due) : null;
    return origin != null && (hasRun(job, origin) || hasRunEarly(job, origin));
  }

  private boolean hasRun(Job job, Instant due) {
    Outcome outcome = reader.outcome(job.number(), due);
    return outcome != null
        ? outcome != Outcome.SKIPPED && outcome != Outcome.MISSED
        : !due.equals(job.nextDue()) && reader.openExecutions().entry(job.number(), due) != null;
  }

  private boolean hasRunEarly(Job job, Instant origin) {
    Instant pending = job.nextDue();
    // A later origin has run only if another time of day from the same move is still pending.
    // Without this bound, a run under an earlier schedule could pass for a moved one.
    Instant earliest =
        pending == null || origin.isBefore(pending) ? Instant.MIN : pending.minus(DAY);
    for (int days = 1; days <= JobExclusions.MAX_MOVE_DAYS; days++) {
      Instant earlier = plusDays(job.spec(), origin, -days);
      if (earlier.isBefore(earliest) || isScheduled(job.spec(), earlier)) {
        return false;
      }
      if (hasRun(job, earlier)) {
        return true;
      }
    }
    return false;
  }

  /// Returns the nearest time of the schedule that can have moved to `due`, or null.
  private static @Nullable Instant origin(JobSpec spec, Instant due) {
    int step = movesBack(spec) ? 1 : -1;
    for (int days = 0; days <= JobExclusions.MAX_MOVE_DAYS; days++) {
      Instant candidate = days == 0 ? due : plusDays(spec, due, step * days);
      if (isScheduled(spec, candidate)) {
        return candidate;
      }
    }
    return null;
  }

  private static boolean movesBack(JobSpec spec) {
    return spec.exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY;
  }

  private static boolean hasSameSchedule(Job job, JobSpec spec) {
    return spec.schedule().equals(job.spec().schedule());
  }

  private static boolean isScheduled(JobSpec spec, Instant at) {
    return at.equals(ScheduleCalculator.next(spec, at.minusMillis(1)));
  }

  private static Instant plusDays(JobSpec spec, Instant at, int days) {
    return at.atZone(ZoneId.of(spec.zone()))
        .plusDays(days)
        .withEarlierOffsetAtOverlap()
        .toInstant();
  }
}
