package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import org.jspecify.annotations.Nullable;

/// Keeps a change of exclusions from repeating or dropping a run under `exclude_policy: next_day`.
/// A search applies the current exclusions to past days too, regardless of the history.
/// [EarlyRunRules] has the rules for `previous_day`.
public record MovedRunRules(DueTimes dueTimes, JobStore.Reader reader) {
  /// Returns the next time of a job whose calendars have changed.
  public @Nullable Instant next(Job job, Instant now) {
    Instant past = new EarlyRunRules(dueTimes, reader).pastTime(job, job.spec(), now);
    if (past != null) {
      // A pause would drop the run, so the job moves when it is resumed.
      return job.status() == JobStatus.PAUSED ? job.nextDue() : past;
    }
    Instant next = dueTimes.nextUntaken(job, now, reader);
    while (next != null && isRepetition(job, job.spec(), next)) {
      next = dueTimes.nextUntaken(job, next, reader);
    }
    Instant owed = owed(job);
    return owed != null && (next == null || owed.isBefore(next)) ? owed : next;
  }

  /// Returns whether `spec` moves only such times to `due` as the job has already run for.
  public boolean isRepetition(Job job, JobSpec spec, Instant due) {
    if (new EarlyRunRules(dueTimes, reader).isRepetition(job, spec, due)) {
      return true;
    }
    if (!isMoved(spec, due)) {
      return false;
    }
    ZonedDateTime moved = due.atZone(ZoneId.of(spec.zone()));
    for (int days = 1; days <= JobExclusions.MAX_MOVE_DAYS; days++) {
      Instant earlier = moved.minusDays(days).withEarlierOffsetAtOverlap().toInstant();
      if (hasRun(job, earlier)) {
        return true;
      }
      if (!isMoved(spec, earlier)) {
        return false;
      }
    }
    return false;
  }

  private boolean hasRun(Job job, Instant due) {
    Outcome outcome = reader.outcome(job.number(), due);
    return outcome != null
        ? outcome != Outcome.SKIPPED
        : !due.equals(job.nextDue()) && reader.openExecutions().entry(job.number(), due) != null;
  }

  /// Returns the first allowed time for the job's pending run if that was moved, or null.
  private @Nullable Instant owed(Job job) {
    JobSpec spec = job.spec();
    Instant pending = job.nextDue();
    if (pending == null || !isMoved(spec, pending) || pending.equals(spec.bounds().start())) {
      return null;
    }
    ZonedDateTime moved = pending.atZone(ZoneId.of(spec.zone()));
    Instant last = spec.bounds().last();
    for (int days = 0; days <= JobExclusions.MAX_MOVE_DAYS; days++) {
      Instant later = moved.plusDays(days).withEarlierOffsetAtOverlap().toInstant();
      if (last != null && later.isAfter(last)) {
        return null;
      }
      if (dueTimes.exclusion(spec, later) == null) {
        return later;
      }
    }
    return null;
  }

  private static boolean isMoved(JobSpec spec, Instant at) {
    return spec.exclude().policy() == JobExclusions.Policy.NEXT_DAY
        && !at.equals(ScheduleCalculator.next(spec, at.minusMillis(1)));
  }
}
