package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NoticeRule;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.statemachine.CalendarTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Turns what a client asked for into a complete job, or says which field stands in the way.
public final class JobAdmission {
  /// Times between two occurrences that a jitter is held against.
  private static final int GAPS = 100;

  private final JobDefaults defaults;
  private final JobIdGenerator ids;
  private final DueTimes dues;
  private final CommandClient requests;
  private final Courier courier;

  /// @param courier knows which receivers may be called
  public JobAdmission(
      SchedulerOptions.Defaults defaults,
      JobIdGenerator ids,
      DueTimes dues,
      CommandClient requests,
      Courier courier) {
    this.requests = requests;
    this.courier = courier;
    this.dues = dues;
    this.defaults = new JobDefaults(defaults);
    this.ids = ids;
  }

  /// A job that can be stored, with its first due instant.
  record Admitted(JobSpec spec, Instant firstDue) {}

  /// @throws ProblemException naming the field
  Admitted admit(JobDraft draft, Instant now) {
    JobSpec spec = spec(draft, now);
    return new Admitted(spec, firstDue(draft, spec, now));
  }

  /// When the job of a draft is due first: at its first run, at once when that is past.
  ///
  /// @param now behind it lies what a job is due at that isn't there yet
  /// @throws ProblemException naming the field, when it never is
  Instant firstDue(JobDraft draft, JobSpec spec, Instant now) {
    Instant run = ScheduleParser.firstRun(draft);
    if (run == null) {
      return firstDue(spec, now);
    }
    checkEnd(spec.bounds(), now);
    String exclusion = dues.exclusion(spec, run);
    if (exclusion != null) {
      throw bad("/timestamp", exclusion + " excludes " + run);
    }
    Instant first = run.truncatedTo(ChronoUnit.MILLIS);
    return first.isAfter(now) ? first : now.truncatedTo(ChronoUnit.MILLIS).plusMillis(1);
  }

  /// The complete job alone, whether or not it is ever due.
  JobSpec spec(JobDraft draft, Instant now) {
    Schedule schedule = new ScheduleParser(draft, now).schedule();
    checkType(draft, schedule);
    JobValues all = draft.values().copy();
    all.complete(JobSchema.ID, () -> draft.namespace().qualify(ids.next().value()));
    completeBounds(draft, schedule, all);
    completeExclusions(schedule, all);
    defaults.complete(schedule.recurring(), all);
    JobSpec spec = all.spec(schedule);
    checkJitter(spec, now);
    checkReceiver(spec);
    return spec;
  }

  private void checkReceiver(JobSpec spec) {
    String objection = spec.target().isCalled() ? courier.objection(spec.target().url()) : null;
    if (objection != null) {
      throw bad("/webhook_url", objection);
    }
    checkNotice(spec.notices().onFailure(), JobSchema.ON_FAILURE);
    checkNotice(spec.notices().onSuccess(), JobSchema.ON_SUCCESS);
  }

  private void checkNotice(@Nullable NoticeRule rule, JobField<?> field) {
    String url = rule == null || !rule.isCalled() ? null : rule.url();
    String objection = url == null ? null : courier.objection(url);
    if (objection != null) {
      throw bad("/" + field + "/url", objection);
    }
  }

  /// Whether there is a calendar of this name. One that is as new as the request may not have come
  /// to this node yet.
  private boolean isCalendar(String name) {
    if (dues.knows(name)) {
      return true;
    }
    requests.catchUp(Consistency.LINEARIZABLE);
    return dues.knows(name);
  }

  /// A first run is where the schedule starts; what is due once needs no bounds.
  private static void completeBounds(JobDraft draft, Schedule schedule, JobValues all) {
    Instant run = ScheduleParser.firstRun(draft);
    if (!schedule.recurring()) {
      all.set(JobSchema.START_DATE, null);
      all.set(JobSchema.LAST_DATE, null);
      all.set(JobSchema.MAX_OCCURRENCES, null);
    } else if (run != null) {
      if (all.get(JobSchema.START_DATE) != null) {
        throw bad(
            "/start_date", "says the same as timestamp, the first run; a job has one of them");
      }
      all.set(JobSchema.START_DATE, run.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  /// An occurrence never starts after the next one is due. Looked at are as many as tell, for most
  /// schedules, all there is to tell.
  private void checkJitter(JobSpec spec, Instant now) {
    Duration jitter = spec.jitter();
    if (jitter == null) {
      return;
    }
    List<Instant> next = dues.next(spec, now, GAPS + 1);
    for (int i = 1; i < next.size(); i++) {
      Duration gap = Duration.between(next.get(i - 1), next.get(i));
      if (jitter.compareTo(gap) >= 0) {
        throw bad("/jitter", jitter + " is not below the " + gap + " between two occurrences");
      }
    }
  }

  private static void checkType(JobDraft draft, Schedule schedule) {
    Boolean recurring = draft.get(JobSchema.TYPE);
    if (recurring != null && recurring != schedule.recurring()) {
      throw bad(
          "/type",
          schedule.recurring()
              ? "one_time, but the job has a cron_expression, an interval or an rrule"
              : "recurring, but the job has a timestamp or a delay");
    }
    if (schedule instanceof Schedule.Once once) {
      checkOnce(draft, once.due());
    }
  }

  /// Bounds that a single instant keeps, and exclusions that exclude nothing, are no mistake.
  private static void checkOnce(JobDraft draft, Instant due) {
    Instant start = draft.get(JobSchema.START_DATE);
    if (start != null && start.isAfter(due)) {
      throw bad("/start_date", start + " is after " + due + ", when the job is due once");
    }
    Instant last = draft.get(JobSchema.LAST_DATE);
    if (last != null && last.isBefore(due)) {
      throw bad("/last_date", last + " is before " + due + ", when the job is due once");
    }
    refuseIf(draft.get(JobSchema.MAX_OCCURRENCES, 1L) > 1, JobSchema.MAX_OCCURRENCES);
    refuseIf(draft.get(JobSchema.PAUSE_AFTER_FAILURES) != null, JobSchema.PAUSE_AFTER_FAILURES);
    refuseIf(
        !draft.get(JobSchema.EXCLUDE_CALENDARS, List.of()).isEmpty(), JobSchema.EXCLUDE_CALENDARS);
    Exclusions own = draft.get(JobSchema.EXCLUDE);
    refuseIf(own != null && own.size() > 0, JobSchema.EXCLUDE);
  }

  /// An exact interval knows no zone: the one that the job names is kept with what it excludes,
  /// since the days of its calendars may depend on it.
  private void completeExclusions(Schedule schedule, JobValues all) {
    List<String> calendars = all.get(JobSchema.EXCLUDE_CALENDARS, List.of());
    if (calendars.isEmpty() && all.get(JobSchema.EXCLUDE) == null) {
      return;
    }
    for (String name : calendars) {
      if (!isCalendar(name)) {
        throw bad("/exclude_calendars", CalendarTransitions.missing(name));
      }
    }
    String known = schedule.zone();
    String zone = known != null ? known : all.get(JobSchema.TIME_ZONE, "UTC");
    Exclusions own = all.get(JobSchema.EXCLUDE, Exclusions.none(zone)).forJobIn(zone);
    boolean placesCalendars =
        schedule.zone() == null && !calendars.isEmpty() && !own.zone().equals("UTC");
    ExclusionsValidator reading =
        new ExclusionsValidator("/exclude", ExclusionsValidator.MOST_OF_A_JOB);
    all.set(JobSchema.EXCLUDE, own.size() == 0 && !placesCalendars ? null : reading.read(own));
  }

  private static void refuseIf(boolean promising, JobField<?> field) {
    if (promising) {
      throw bad("/" + field, "only a recurring job has this field");
    }
  }

  /// When a job is due first.
  ///
  /// @throws ProblemException naming the field, when it never is
  Instant firstDue(JobSpec spec, Instant now) {
    if (spec.schedule() instanceof Schedule.Once once) {
      Duration late = Duration.between(once.due(), now);
      if (MisfireRules.isLeftBehind(late) && spec.policies().misfire() == Misfire.SKIP) {
        throw bad(
            "/timestamp", once.due() + " is in the past, and misfire_policy skip would drop it");
      }
      if (MisfireRules.isTooOld(spec.policies(), late)) {
        throw bad(
            "/timestamp",
            once.due() + " is longer past than misfire_max_age " + spec.policies().misfireMaxAge());
      }
      return once.due();
    }
    checkEnd(spec.bounds(), now);
    Instant last = spec.bounds().last();
    Instant due = dues.next(spec, now);
    if (due == null) {
      String field =
          switch (spec.schedule()) {
            case Schedule.Cron _ -> "/cron_expression";
            case Schedule.Recurrence _ -> "/rrule";
            case Schedule.Once _, Schedule.Every _, Schedule.EveryPeriod _ -> "/interval";
          };
      String why = last == null ? "is never due" : "is not due before last_date " + last;
      throw bad(field, spec.exclude().isNothing() ? why : why + ", with what is excluded");
    }
    return due;
  }

  private static void checkEnd(Bounds bounds, Instant now) {
    Instant start = bounds.start();
    Instant last = bounds.last();
    if (last != null && (last.isBefore(now) || (start != null && last.isBefore(start)))) {
      throw bad("/last_date", last + " is before now or before start_date");
    }
  }

  static ProblemException bad(String pointer, String detail) {
    return new ProblemException(Problem.field(pointer, detail));
  }
}
