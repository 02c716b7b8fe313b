package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.search.DirectSearches;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Computes when jobs are due, using this node's calendars and time zone data. The dispatcher and
/// the services use it. The state machine never does: commands carry the computed instants.
public final class DueTimes {
  private final CalendarCache calendars;
  private final DueSource source;

  /// Creates an instance that searches on the calling thread.
  public DueTimes(CalendarCache calendars) {
    this(calendars, new DirectSearches(calendars));
  }

  public DueTimes(CalendarCache calendars, DueSource source) {
    this.calendars = calendars;
    this.source = source;
  }

  /// The maximum number of missed executions in one log entry. A longer outage takes several.
  public static final int MAX_AT_ONCE = 1_000;

  /// Returns the first due instant after `after`, or null if there is none.
  public @Nullable Instant next(JobSpec spec, Instant after) {
    return source.search(spec, null).next(after);
  }

  /// Begins a search for consecutive due instants, which is cheaper than asking for each one.
  public DueSource.Search search(JobSpec spec) {
    return source.search(spec, null);
  }

  /// Returns the first `count` due instants after `after`, or fewer if the schedule ends.
  public List<Instant> next(JobSpec spec, Instant after, int count) {
    List<Instant> all = new ArrayList<>(count);
    DueSource.Search search = source.search(spec, null);
    Instant due = after;
    while (all.size() < count && (due = search.next(due)) != null) {
      all.add(due);
    }
    return all;
  }

  /// Returns whether the job has an execution at this instant.
  public boolean isDue(JobSpec spec, Instant at) {
    return matchesSchedule(spec, at) && exclusion(spec, at) == null;
  }

  /// Returns whether the schedule matches this instant, even if it is excluded, or an excluded time
  /// moves to it.
  public boolean matchesSchedule(JobSpec spec, Instant at) {
    return at.equals(ScheduleCalculator.next(spec, at.minusMillis(1))) || isMovedTime(spec, at);
  }

  private boolean isMovedTime(JobSpec spec, Instant at) {
    Instant before = at.minusMillis(1);
    return spec.exclude().movesTimes()
        && !at.equals(ScheduleCalculator.next(spec, before))
        && at.equals(next(spec, before));
  }

  /// Returns [io.scheduleddb.api.schedule.Exclusions#seriesEnd] of a calendar, or null.
  public @Nullable LocalDate seriesEnd(String calendar) {
    return calendars.seriesEnd(calendar);
  }

  /// Returns whether `at` is a user-specified first run at a time that the schedule doesn't match.
  /// Rescheduling never moves such a run.
  public boolean isFirstRun(JobSpec spec, @Nullable Instant at) {
    return at != null
        && spec.schedule() instanceof Schedule.Cron
        && at.equals(spec.bounds().start())
        && !matchesSchedule(spec, at);
  }

  /// Returns a user-facing description of what excludes an instant, or null if nothing does.
  public @Nullable String exclusion(JobSpec spec, Instant at) {
    return source.exclusion(spec, at);
  }

  /// Returns whether a calendar excludes an instant for jobs in `zone`.
  public boolean excludes(String calendar, String zone, Instant at) {
    return calendars.excludes(calendar, zone, at);
  }

  /// Returns the index for [#withCalendarCheck]. Read it before computing a due instant.
  public long index() {
    return calendars.index();
  }

  /// Wraps a command that sets a job's next due instant, so that the log can detect a calendar
  /// change since the instant was computed. A job without calendars needs no wrapper.
  ///
  /// @param index the value of [#index] before the instant was computed
  public Command withCalendarCheck(long index, JobSpec spec, Command command) {
    return spec.exclude().calendars().isEmpty()
        ? command
        : Envelope.calendarChecked(index, command);
  }

  /// Returns the command that moves a job's pending execution to `next`. The command applies only
  /// to the job revision that `next` was computed from. Comparing the pending instant wouldn't be
  /// enough, because a new schedule could have the same pending instant but a different successor.
  ///
  /// @param index see [#withCalendarCheck]
  public Command move(long index, Job job, @Nullable Instant next) {
    CalendarCommand.RescheduleJob move =
        new CalendarCommand.RescheduleJob(job.id(), job.nextDue(), next, List.of());
    Precondition same = new Precondition.Revision(job.revision()).pinnedTo(job);
    return withCalendarCheck(index, job.spec(), Envelope.conditional(job.id(), same, move));
  }

  /// Returns the next due instant for a job that is being rescheduled: the first one after `after`
  /// that isn't already used by another execution, such as a cancelled or triggered one.
  public @Nullable Instant nextUntaken(Job job, Instant after, JobStore.Reader reader) {
    DueSource.Search search = source.search(job.spec(), after);
    Instant next = search.next(after);
    while (next != null && !next.equals(job.nextDue()) && isTaken(job, next, reader)) {
      next = search.next(next);
    }
    return next;
  }

  private static boolean isTaken(Job job, Instant due, JobStore.Reader reader) {
    return reader.outcome(job.number(), due) != null
        || reader.openExecutions().entry(job.number(), due) != null;
  }

  /// Returns whether this node has a calendar with this name.
  public boolean knows(String calendar) {
    return calendars.has(calendar);
  }

  /// Returns the reasons why a job is or isn't due at an instant.
  public List<Reason> reasons(JobSpec spec, Instant at) {
    List<Reason> reasons = new ArrayList<>(ScheduleCalculator.reasons(spec, at));
    Instant start = spec.bounds().start();
    Instant last = spec.bounds().last();
    if (start != null && at.isBefore(start)) {
      reasons.add(
          Reason.of(Code.START, "it is before start_date " + start).with("start_date", start));
    }
    if (last != null && at.isAfter(last)) {
      reasons.add(Reason.of(Code.END, "it is after last_date " + last).with("last_date", last));
    }
    String exclusion = exclusion(spec, at);
    if (exclusion != null) {
      String move =
          spec.exclude().movesTimes() && matchesSchedule(spec, at)
              ? ", so exclude_policy " + spec.exclude().policy().text() + " applies"
              : "";
      reasons.add(
          Reason.of(Code.EXCLUDED, exclusion + " excludes it" + move).with("by", exclusion));
    } else if (isMovedTime(spec, at)) {
      boolean isEarlier = spec.exclude().policy() == JobExclusions.Policy.NEXT_DAY;
      reasons.add(
          Reason.of(
              Code.EXCLUDED,
              "exclude_policy moves %s, excluded time here"
                  .formatted(isEarlier ? "an earlier" : "a later")));
    }
    return reasons;
  }

  /// Returns the due instant after `due`, or null if the job has no further execution. Returns
  /// `due` itself if this node doesn't know the job's time zone ([UnknownZones]).
  ///
  /// @param passed the number of elapsed executions that `job.executions()` does not count yet
  public @Nullable Instant after(Job job, Instant due, int passed) {
    boolean recurring = job.spec().schedule().recurring();
    long max = job.spec().bounds().maxOccurrences();
    boolean used = max > 0 && job.executions() + passed >= max;
    return !recurring || used ? null : UnknownZones.nextOr(due, () -> next(job.spec(), due));
  }

  /// Returns the due instants after `newest` up to `now`, at most [#MAX_AT_ONCE].
  List<Instant> since(Job job, Instant newest, Instant now) {
    List<Instant> passed = new ArrayList<>();
    Instant next = after(job, newest, 0);
    while (next != null
        && next.isAfter(newest)
        && !next.isAfter(now)
        && passed.size() < MAX_AT_ONCE) {
      passed.add(next);
      next = after(job, next, passed.size());
    }
    return passed;
  }

  /// Returns the due instants from `first` up to `until`, at most [#MAX_AT_ONCE], and the due
  /// instant that follows them. It ignores `max_occurrences`, because executions that are due
  /// during a pause don't count.
  public Span span(JobSpec spec, Instant first, Instant until) {
    List<Instant> all = new ArrayList<>();
    DueSource.Search search = source.search(spec, until);
    Instant next = first;
    while (next != null
        && !next.isAfter(until)
        && all.size() < MAX_AT_ONCE
        && (all.isEmpty() || next.isAfter(all.getLast()))) {
      all.add(next);
      Instant last = next;
      next =
          spec.schedule().recurring() ? UnknownZones.nextOr(last, () -> search.next(last)) : null;
    }
    return new Span(all, next);
  }

  /// The result of [#span].
  ///
  /// @param next the instant after `dues`; null if there is none, or the last of `dues` if this
  ///   node doesn't know the job's time zone ([UnknownZones])
  public record Span(List<Instant> dues, @Nullable Instant next) {}

  /// If deliveries are behind, returns the due instants up to `now` that the job hasn't advanced to
  /// yet.
  public List<Instant> passed(Job job, Instant now) {
    Instant newest = job.nextDue();
    boolean behind = newest != null && !newest.isAfter(now);
    if (newest == null || !behind || job.status().isFinal() || job.status() == JobStatus.PAUSED) {
      return List.of();
    }
    return since(job, newest, now);
  }
}
