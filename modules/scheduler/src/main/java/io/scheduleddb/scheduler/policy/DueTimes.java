package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.search.DirectSearches;
import io.scheduleddb.scheduler.search.DueSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// When jobs are due, as this node reckons it: by whatever a schedule depends on. For the clock's
/// side and for services; the log's side is told instants, and never asks.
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

  /// Occurrences that one log entry records as missed; a longer outage takes several.
  public static final int MAX_AT_ONCE = 1_000;

  /// The first due instant of a job after `after`; null when there is none.
  public @Nullable Instant next(JobSpec spec, Instant after) {
    return source.search(spec, null).next(after);
  }

  /// Begins a search for consecutive due instants, which is cheaper than asking for each one.
  public DueSource.Search search(JobSpec spec) {
    return source.search(spec, null);
  }

  /// The first `count` due instants of a job after `after`, fewer when it ends before.
  public List<Instant> next(JobSpec spec, Instant after, int count) {
    List<Instant> all = new ArrayList<>(count);
    DueSource.Search search = source.search(spec, null);
    Instant due = after;
    while (all.size() < count && (due = search.next(due)) != null) {
      all.add(due);
    }
    return all;
  }

  /// Whether the schedule has an occurrence at this instant.
  public boolean isDue(JobSpec spec, Instant at) {
    return isNamed(spec, at) && exclusion(spec, at) == null;
  }

  /// Whether the schedule names this instant, excluded or not.
  public boolean isNamed(JobSpec spec, Instant at) {
    return at.equals(ScheduleCalculator.next(spec, at.minusMillis(1)));
  }

  /// Whether it is the first run of a job, which its user named, and not its schedule: it stays
  /// where it is, whatever changes in what the schedule depends on.
  public boolean isFirstRun(JobSpec spec, @Nullable Instant at) {
    return at != null
        && spec.schedule() instanceof Schedule.Cron
        && at.equals(spec.bounds().start())
        && !isNamed(spec, at);
  }

  /// What excludes an instant, as a user knows it; null when nothing does.
  public @Nullable String exclusion(JobSpec spec, Instant at) {
    return source.exclusion(spec, at);
  }

  /// Whether a calendar excludes an instant, for jobs in this zone.
  public boolean excludes(String calendar, String zone, Instant at) {
    return calendars.excludes(calendar, zone, at);
  }

  /// What [#reckoned] is to be given for what is reckoned from now on.
  public long index() {
    return calendars.index();
  }

  /// The command as the log takes it when it says when a job with this spec is due.
  ///
  /// @param index as it was before that was reckoned
  public Command reckoned(long index, JobSpec spec, Command command) {
    return spec.exclude().calendars().isEmpty() ? command : new Command.Reckoned(index, command);
  }

  /// The command that puts `next` in the place of a job's pending occurrence. It counts while the
  /// job is as it was when that was reckoned: another schedule may be due at the same instant, and
  /// go on elsewhere.
  ///
  /// @param index as for [#reckoned]
  public Command move(long index, Job job, @Nullable Instant next) {
    Command.Client move = new Command.RescheduleJob(job.id(), job.nextDue(), next, List.of());
    Precondition same = new Precondition.Revision(job.revision()).pinnedTo(job);
    return reckoned(index, job.spec(), new Command.Conditional(job.id(), same, move));
  }

  /// Where a job goes on after `after` whose next occurrence is reckoned anew: at the first due
  /// instant that isn't taken. An occurrence that was cancelled may have had it, or one that a user
  /// triggered.
  public @Nullable Instant free(Job job, Instant after, JobStore.Reader reader) {
    DueSource.Search search = source.search(job.spec(), after);
    Instant next = search.next(after);
    while (next != null && !next.equals(job.nextDue()) && isTaken(job, next, reader)) {
      next = search.next(next);
    }
    return next;
  }

  private static boolean isTaken(Job job, Instant due, JobStore.Reader reader) {
    return reader.outcome(job.number(), due) != null
        || reader.entries(job.number()).stream().anyMatch(entry -> entry.due().equals(due));
  }

  /// Whether there is a calendar of this name, as far as this node knows.
  public boolean knows(String calendar) {
    return calendars.has(calendar);
  }

  /// What has a job due at an instant, or stands against that.
  public List<Reason> grounds(JobSpec spec, Instant at) {
    List<Reason> grounds = new ArrayList<>(ScheduleCalculator.grounds(spec, at));
    Instant start = spec.bounds().start();
    Instant last = spec.bounds().last();
    if (start != null && at.isBefore(start)) {
      grounds.add(
          Reason.of(Code.START, "start_date is later, at " + start).with("start_date", start));
    }
    if (last != null && at.isAfter(last)) {
      grounds.add(Reason.of(Code.END, "last_date was before, at " + last).with("last_date", last));
    }
    String exclusion = exclusion(spec, at);
    if (exclusion != null) {
      grounds.add(Reason.of(Code.EXCLUDED, exclusion + " excludes it").with("by", exclusion));
    }
    return grounds;
  }

  /// The occurrence after `due`; null when there is none, or the job has one already; `due` itself
  /// when nobody here can tell ([UnknownZones]).
  ///
  /// @param passed occurrences since the job's newest that got no entry
  public @Nullable Instant after(Job job, Instant due, int passed) {
    boolean recurring = job.spec().schedule().recurring();
    long most = job.spec().bounds().maxOccurrences();
    boolean used = most > 0 && job.occurrences() + passed >= most;
    return !recurring || used ? null : UnknownZones.nextOr(due, () -> next(job.spec(), due));
  }

  /// The due instants after the job's newest up to `now`, as many as one log entry takes.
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

  /// The due instants from `first` up to `until`, as many as one log entry takes, and the one that
  /// follows: null when there is none, the last of them when nobody here can tell ([UnknownZones]).
  /// However many occurrences the job may still have: what falls into a pause isn't counted.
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

  /// What [#span] finds.
  public record Span(List<Instant> dues, @Nullable Instant next) {}

  /// The due instants up to `now` that a job hasn't come to: nobody has delivered since its newest.
  public List<Instant> passed(Job job, Instant now) {
    Instant newest = job.nextDue();
    boolean behind = newest != null && !newest.isAfter(now);
    if (newest == null || !behind || job.status().isFinal() || job.status() == JobStatus.PAUSED) {
      return List.of();
    }
    return since(job, newest, now);
  }
}
