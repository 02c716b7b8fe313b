package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.schedule.Cadence;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.ScheduleEdit;
import io.scheduleddb.api.service.JobService.DroppedPeriod;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.OpenExecutions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/// Keeps a job at one run per period when its schedule is edited.
///
/// A new schedule applies from the time of the edit, so it can repeat the current period or miss
/// it. If the period has run, the new times begin with the next one. That bound is part of the spec
/// ([ScheduleEdit]), so every later search respects it. If the period hasn't run and no time is
/// left in it, the old schedule's time is reported as dropped.
///
/// Periods are compared by their local dates, each in the zone of its own schedule. In all methods,
/// `job` is the stored job, and `spec` is what applies after `now`.
public record ScheduleEditRules(DueTimes dueTimes, JobStore.Reader reader, Duration retention) {
  /// Times this close are the same run, even if their time zones put them on different dates.
  private static final Duration SAME_RUN = Duration.ofHours(1);

  /// Returns `spec` with the edit that it has once it replaces the job's.
  public JobSpec edited(Job job, JobSpec spec, Instant now) {
    boolean isSameSchedule = spec.schedule().equals(job.spec().schedule());
    if (hasNewStart(job, spec)
        && (periods(spec).cadence(now) != null || (!isSameSchedule && hasPastTimes(spec)))) {
      return spec.withEdit(new ScheduleEdit(now, null, null, null));
    }
    if (isSameSchedule) {
      return spec.withEdit(job.spec().edit());
    }
    if (!spec.schedule().recurring() || !spec.schedule().hasInstants()) {
      return spec;
    }
    Cadence cadence = periods(spec).cadence(now);
    // A job in a zone that this node doesn't know can still get another schedule.
    ScheduleEdit.Run run =
        UnknownZones.known(() -> new PeriodRuns(dueTimes, reader, job).last(now, retention));
    if (run == null || cadence == null) {
      boolean isNeeded = run != null || hasPastTimes(spec);
      return spec.withEdit(isNeeded ? new ScheduleEdit(now, run, null, null) : null);
    }
    if (takesPlaceOfNext(job, spec, run, cadence, now)) {
      run = new ScheduleEdit.Run(run.date().minusDays(1), run.cadence());
    }
    return spec.withEdit(new ScheduleEdit(now, run, periods(spec).startOf(run.end(cadence)), null));
  }

  /// Returns whether a schedule can be backfilled, which needs the time of its last edit.
  private static boolean hasPastTimes(JobSpec spec) {
    Schedule schedule = spec.schedule();
    return schedule.recurring()
        && schedule.hasInstants()
        && !(schedule instanceof Schedule.FixedDelay);
  }

  private static boolean hasNewStart(Job job, JobSpec spec) {
    Instant start = spec.bounds().start();
    return start != null && !start.equals(job.spec().bounds().start());
  }

  /// Returns whether a new zone puts the job's next run into the period of its last one, as a
  /// change from 00:00 in Berlin to 23:00 UTC does.
  private boolean takesPlaceOfNext(
      Job job, JobSpec spec, ScheduleEdit.Run run, Cadence cadence, Instant now) {
    if (spec.zone().equals(job.spec().zone())) {
      return false;
    }
    SchedulePeriods before = periods(job.spec());
    Instant end = before.startOf(run.date().plusDays(1)).minusMillis(1);
    Instant next = before.unmoved(end.isAfter(now) ? end : now);
    Instant same = next == null ? null : periods(spec).unmoved(next.minus(SAME_RUN).minusMillis(1));
    return same != null && periods(spec).date(same).isBefore(run.end(cadence));
  }

  /// Returns the time up to `now` at which a new schedule with `previous_day` still has to run, or
  /// null.
  public @Nullable Instant pastTime(Job job, JobSpec spec, Instant now) {
    Instant pending = job.nextDue();
    if (job.status() == JobStatus.PAUSED || (pending != null && !pending.isAfter(now))) {
      return null;
    }
    Instant past = periods(spec).movedIntoPast(now);
    // The state machine lets a schedule begin only after all executions that stay open.
    return past != null
            && reader.outcome(job.number(), past) == null
            && OpenExecutions.of(reader, job.number()).after(past.minusMillis(1)).stream()
                .allMatch(entry -> entry.due().equals(pending))
        ? past
        : null;
  }

  /// Returns the old schedule's time in the new schedule's current period, if the edit leaves that
  /// period without a run. Otherwise, returns null. On the 12th, moving a monthly or quarterly job
  /// from this month's 15th to every 10th does that.
  ///
  /// @param first the first time of the new schedule
  public @Nullable DroppedPeriod dropped(Job job, JobSpec spec, Instant first, Instant now) {
    Instant pending = job.nextDue();
    if (pending == null
        || hasNewStart(job, spec)
        || spec.schedule().equals(job.spec().schedule())) {
      return null;
    }
    SchedulePeriods before = periods(job.spec());
    SchedulePeriods after = periods(spec);
    Cadence cadence = after.cadence(now);
    Cadence old = cadence == null ? null : UnknownZones.known(() -> before.cadence(now));
    if (cadence == null || old == null) {
      return null;
    }
    // An execution that is already due stays.
    Instant due = pending.isAfter(now) ? pending : dueTimes.next(job.spec(), now);
    if (due == null || !first.isAfter(due.plus(SAME_RUN))) {
      return null;
    }
    LocalDate period = cadence.start(before.ownDate(due));
    ScheduleEdit edit = spec.edit();
    ScheduleEdit.Run run = edit == null ? null : edit.lastRun();
    if (cadence.compareTo(old) > 0 && run != null && !run.date().isBefore(period)) {
      return null; // The old schedule has already run in the longer period.
    }
    return !period.isAfter(after.date(now)) && !after.ownDate(first).isBefore(cadence.end(period))
        ? new DroppedPeriod(due, cadence)
        : null;
  }

  private SchedulePeriods periods(JobSpec spec) {
    return new SchedulePeriods(dueTimes, spec);
  }
}
