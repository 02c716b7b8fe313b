package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.schema.RetryDefaults;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.scheduler.policy.SchedulePeriods;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Validates a client's draft and fills in the missing values to create a job. Errors name the
/// offending field.
public final class JobAdmission {
  /// The number of gaps between executions that a jitter is checked against.
  private static final int GAPS = 100;

  /// The number of scheduled times that a retry policy is compared with.
  private static final int WARNING_TIMES = 8;

  private final JobDefaults defaults;
  private final Duration retention;
  private final JobIdGenerator ids;
  private final DueTimes dueTimes;
  private final CommandClient commandClient;
  private final CallSender callSender;

  /// Creates an instance.
  ///
  /// @param callSender decides which receivers may be called
  public JobAdmission(
      SchedulerOptions options,
      JobIdGenerator ids,
      DueTimes dueTimes,
      CommandClient commandClient,
      CallSender callSender) {
    this.commandClient = commandClient;
    this.callSender = callSender;
    this.dueTimes = dueTimes;

    this.retention = options.retention();
    this.defaults =
        new JobDefaults(options.defaults(), name -> commandClient.reader().queues().queue(name));
    this.ids = ids;
  }

  /// A job that can be stored, with its first due instant.
  record Admitted(JobSpec spec, Instant firstDue) {}

  /// Validates and completes a draft.
  ///
  /// @throws ProblemException if a field is invalid
  Admitted admit(JobDraft draft, Instant now) {
    JobSpec spec = spec(draft, now);
    return new Admitted(spec, firstDue(draft, spec, now));
  }

  /// Returns the first due instant of a draft's job. An explicit first run takes precedence over
  /// the schedule, and is due immediately if it is in the past.
  ///
  /// @param now a new recurring job is first due after this instant
  /// @throws ProblemException if the job is never due
  Instant firstDue(JobDraft draft, JobSpec spec, Instant now) {
    Instant run = ScheduleParser.firstRun(draft);
    if (run == null) {
      Instant past = draft.isPaused() ? null : movedIntoPast(spec, now);
      return past != null ? past : firstDue(spec, now);
    }
    checkEnd(spec.bounds(), now);
    String exclusion = dueTimes.exclusion(spec, run);
    if (exclusion != null) {
      throw bad("/timestamp", exclusion + " excludes " + run);
    }
    Instant first = run.truncatedTo(ChronoUnit.MILLIS);
    return first.isAfter(now) ? first : now.truncatedTo(ChronoUnit.MILLIS).plusMillis(1);
  }

  /// Returns the past time to which `previous_day` moves a run that a new job still owes, or null.
  private @Nullable Instant movedIntoPast(JobSpec spec, Instant now) {
    Instant past = new SchedulePeriods(dueTimes, spec).movedIntoPast(now);
    Instant purged =
        past == null ? null : commandClient.reader().earlyPurge().purgedThrough(spec.id());
    return past != null && (purged == null || purged.isBefore(past)) ? past : null;
  }

  /// Returns the complete spec, without checking that the job is ever due.
  JobSpec spec(JobDraft draft, Instant now) {
    Schedule schedule = new ScheduleParser(draft, now).schedule();
    checkType(draft, schedule);
    checkUnique(draft, schedule);
    JobValues all = draft.values().copy();
    all.complete(JobSchema.ID, () -> draft.namespace().qualify(ids.next().value()));
    completeBounds(draft, schedule, all);
    completeExclusions(schedule, all);
    defaults.complete(schedule.recurring() && !(schedule instanceof Schedule.After), all);
    JobSpec spec = all.spec(schedule);
    checkMoves(spec, now);
    checkJitter(spec, now);
    checkRetry(draft, spec);
    checkReceiver(spec);
    return spec;
  }

  List<JobField<?>> derivedRetryFields(JobSpec spec) {
    return RetryDefaults.derivedFields(spec, defaults.options().maxAttempts());
  }

  /// Returns the warnings about a draft.
  List<String> warnings(JobDraft draft, Instant now) {
    List<String> warnings = new ArrayList<>(retryWarnings(draft, now));
    for (String name : draft.get(JobSchema.EXCLUDE_CALENDARS, List.of())) {
      LocalDate last = dueTimes.seriesEnd(name);
      if (last != null && Calendar.runsOut(last, now)) {
        warnings.add(Calendar.warning(name, last, now));
      }
    }
    Exclusions own = draft.get(JobSchema.EXCLUDE);
    LocalDate ownLast = own == null ? null : own.lastDate();
    // Unlike a calendar, a job often excludes only a few days in the near future. The day's margin
    // covers all time zones.
    if (ownLast != null && ownLast.plusDays(1).isBefore(LocalDate.ofInstant(now, ZoneOffset.UTC))) {
      warnings.add(
          "the dates in exclude ran out on " + ownLast + "; add later ones, or remove them");
    }
    warnings.addAll(scheduleWarnings(draft, now));
    warnings.addAll(PredecessorWarnings.of(draft, commandClient.reader().dependencies()));
    return warnings;
  }

  private List<String> scheduleWarnings(JobDraft draft, Instant now) {
    if (draft.get(JobSchema.EXCLUDE_POLICY, JobExclusions.Policy.SKIP) == JobExclusions.Policy.SKIP
        && draft.get(JobSchema.CRON_EXPRESSION) == null
        && !ExcludedPeriods.concerns(draft)) {
      return List.of();
    }
    try {
      // Checking the jitter is expensive, and it affects none of these warnings.
      JobSpec spec = spec(draft.with(JobSchema.JITTER, null), now);
      List<String> warnings = new ArrayList<>(WeekendMoves.warnings(spec, dueTimes, now));
      warnings.addAll(ExcludedPeriods.warnings(draft, spec, dueTimes, now));
      if (spec.schedule() instanceof Schedule.Cron cron) {
        warnings.addAll(ScheduleCalculator.warnings(cron, spec.id()));
      }
      return List.copyOf(warnings);
    } catch (ProblemException e) {
      return List.of(); // The request that stores the draft reports the problem.
    }
  }

  private List<String> retryWarnings(JobDraft draft, Instant now) {
    if (!RetryWarnings.concerns(draft)) {
      return List.of();
    }
    try {
      JobSpec spec = spec(draft, now);
      return new RetryWarnings(draft, spec, defaults.retries(draft.values()).standard())
          .find(dueTimes.next(spec, now, WARNING_TIMES), now);
    } catch (ProblemException e) {
      return List.of(); // The request that stores the draft reports the problem.
    }
  }

  private void checkUnique(JobDraft draft, Schedule schedule) {
    boolean hasKey = draft.get(JobSchema.UNIQUE_KEY) != null;
    Duration window = draft.get(JobSchema.UNIQUE_FOR);
    if (hasKey && !(schedule instanceof Schedule.Once)) {
      throw bad("/unique_key", "is allowed only for one-time jobs without after");
    }
    if (window != null && !hasKey) {
      throw bad("/unique_for", "requires unique_key");
    }
    Uniqueness.Release release = draft.get(JobSchema.UNIQUE_RELEASE, Uniqueness.Release.FINISHED);
    if (release != Uniqueness.Release.FINISHED && !hasKey) {
      throw bad("/unique_release", "requires unique_key");
    }
    if (release == Uniqueness.Release.STARTED && window != null) {
      throw bad("/unique_release", "can't be started with unique_for, which would keep the key");
    }
    if (window != null && window.compareTo(retention) > 0) {
      throw bad(
          "/unique_for", window + " must not exceed EXECUTION_HISTORY_RETENTION, " + retention);
    }
  }

  /// Rejects the retry options that the rest of the job would override.
  private static void checkRetry(JobDraft draft, JobSpec spec) {
    if (!draft.get(JobSchema.AFTER_SHUTDOWN, true) && spec.retry().maxAttempts() > 1) {
      throw bad("/retry/after_shutdown", "can be false only with max_attempts: 1");
    }
    if (spec.retry().afterShutdown() && spec.policies().delivery() == Guarantee.AT_MOST_ONCE) {
      throw bad("/retry/after_shutdown", "can't be true with delivery: at_most_once");
    }
  }

  private void checkReceiver(JobSpec spec) {
    String rejectionReason =
        spec.target() instanceof Target.Http http ? callSender.rejectionReason(http.url()) : null;
    if (rejectionReason != null) {
      throw bad("/webhook_url", rejectionReason);
    }
    checkTokenUrl(spec.target().proof().oauth(), callSender);
    checkNotification(spec.notifications().onFailure(), JobSchema.ON_FAILURE);
    checkNotification(spec.notifications().onSuccess(), JobSchema.ON_SUCCESS);
  }

  /// Throws if the egress rules don't allow the token endpoint of a job or queue.
  static void checkTokenUrl(@Nullable OAuthClient oauth, CallSender callSender) {
    String rejectionReason = oauth == null ? null : callSender.rejectionReason(oauth.tokenUrl());
    if (rejectionReason != null) {
      throw bad("/oauth2/token_url", rejectionReason);
    }
  }

  private void checkNotification(@Nullable NotificationRule rule, JobField<?> field) {
    String url = rule == null || !rule.isCalled() ? null : rule.url();
    String rejectionReason = url == null ? null : callSender.rejectionReason(url);
    if (rejectionReason != null) {
      throw bad("/" + field + "/url", rejectionReason);
    }
  }

  /// Returns whether a calendar exists. Catches up before returning false, because a new calendar
  /// may not have reached this node yet.
  private boolean isCalendar(String name) {
    if (dueTimes.knows(name)) {
      return true;
    }
    commandClient.catchUp(Consistency.LINEARIZABLE);
    return dueTimes.knows(name);
  }

  /// Stores an explicit first run as the start date, and drops the bounds of a one-time job.
  private static void completeBounds(JobDraft draft, Schedule schedule, JobValues all) {
    Instant run = ScheduleParser.firstRun(draft);
    if (!schedule.recurring()) {
      all.set(JobSchema.START_DATE, null);
      all.set(JobSchema.LAST_DATE, null);
      all.set(JobSchema.MAX_OCCURRENCES, null);
    } else if (run != null) {
      if (all.get(JobSchema.START_DATE) != null) {
        throw bad(
            "/start_date", "can't be combined with timestamp, which also sets the first execution");
      }
      all.set(JobSchema.START_DATE, run.truncatedTo(ChronoUnit.MILLIS));
    }
  }

  /// Rejects moving excluded times for a schedule that has none, or so many that a move would only
  /// make every search expensive.
  private void checkMoves(JobSpec spec, Instant now) {
    if (!spec.exclude().movesTimes()) {
      return;
    }
    String policy = spec.exclude().policy().text();
    Schedule schedule = spec.schedule();
    if (!schedule.recurring()
        || !schedule.hasInstants()
        || schedule instanceof Schedule.FixedDelay) {
      throw bad("/exclude_policy", policy + " requires cron_expression, interval or rrule");
    }
    List<Instant> next =
        dueTimes.next(spec.copy(it -> it.exclude = JobExclusions.NOTHING), now, GAPS + 1);
    for (int i = 1; i < next.size(); i++) {
      Duration gap = Duration.between(next.get(i - 1), next.get(i));
      if (gap.toHours() == 0) {
        throw bad(
            "/exclude_policy", policy + " requires at least PT1H between executions, not " + gap);
      }
    }
  }

  /// Ensures that an execution never starts after the next one is due. Checks the next [#GAPS]
  /// gaps, which is enough for most schedules.
  private void checkJitter(JobSpec spec, Instant now) {
    Duration jitter = spec.jitter();
    if (jitter == null) {
      return;
    }
    List<Instant> next = dueTimes.next(spec, now, GAPS + 1);
    for (int i = 1; i < next.size(); i++) {
      Duration gap = Duration.between(next.get(i - 1), next.get(i));
      if (jitter.compareTo(gap) >= 0) {
        throw bad(
            "/jitter", jitter + " must be shorter than the gap between executions (" + gap + ")");
      }
    }
  }

  private static void checkType(JobDraft draft, Schedule schedule) {
    Boolean recurring = draft.get(JobSchema.TYPE);
    if (recurring != null && recurring != schedule.recurring()) {
      throw bad(
          "/type",
          schedule.recurring()
              ? "is one_time, but the job has a recurring schedule"
              : "is recurring, but the job has a timestamp or a delay");
    }
    if (schedule instanceof Schedule.Once once) {
      checkOnce(draft, once.due());
    }
  }

  /// Rejects recurring-only fields on a one-time job. Values that have no effect are allowed, such
  /// as bounds that include the job's scheduled time, and empty exclusions.
  private static void checkOnce(JobDraft draft, Instant due) {
    Instant start = draft.get(JobSchema.START_DATE);
    if (start != null && start.isAfter(due)) {
      throw bad("/start_date", start + " is after the job's only scheduled time, " + due);
    }
    Instant last = draft.get(JobSchema.LAST_DATE);
    if (last != null && last.isBefore(due)) {
      throw bad("/last_date", last + " is before the job's only scheduled time, " + due);
    }
    refuseIf(draft.get(JobSchema.MAX_OCCURRENCES, 1L) > 1, JobSchema.MAX_OCCURRENCES);
    refuseIf(draft.get(JobSchema.PAUSE_AFTER_FAILURES) != null, JobSchema.PAUSE_AFTER_FAILURES);
    refuseIf(
        !draft.get(JobSchema.EXCLUDE_CALENDARS, List.of()).isEmpty(), JobSchema.EXCLUDE_CALENDARS);
    Exclusions own = draft.get(JobSchema.EXCLUDE);
    refuseIf(own != null && own.size() > 0, JobSchema.EXCLUDE);
  }

  /// Validates the job's exclusions. A schedule with a fixed interval has no time zone, but the
  /// dates in its calendars may need one. In that case, the job's `time_zone` is stored with its
  /// exclusions.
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
    boolean calendarsNeedZone =
        schedule.zone() == null && !calendars.isEmpty() && !own.zone().equals("UTC");
    ExclusionsValidator validator =
        new ExclusionsValidator("/exclude", ExclusionsValidator.MAX_PER_JOB);
    all.set(JobSchema.EXCLUDE, own.size() == 0 && !calendarsNeedZone ? null : validator.read(own));
  }

  private static void refuseIf(boolean hasEffect, JobField<?> field) {
    if (hasEffect) {
      throw bad("/" + field, "is allowed only for recurring jobs");
    }
  }

  /// Returns the first due instant of the job's schedule.
  ///
  /// @throws ProblemException if the job is never due
  Instant firstDue(JobSpec spec, Instant now) {
    if (!spec.schedule().hasInstants()) {
      return now.truncatedTo(ChronoUnit.MILLIS); // The state machine ignores it.
    }
    if (spec.schedule() instanceof Schedule.Once once) {
      Duration late = Duration.between(once.due(), now);
      if (MisfireRules.isBacklog(late) && spec.policies().misfire() == Misfire.SKIP) {
        throw bad(
            "/timestamp", once.due() + " is in the past, and misfire_policy skip would drop it");
      }
      if (MisfireRules.isTooOld(spec.policies(), late)) {
        throw bad(
            "/timestamp",
            once.due() + " is older than misfire_max_age " + spec.policies().misfireMaxAge());
      }
      return once.due();
    }
    checkEnd(spec.bounds(), now);
    Instant last = spec.bounds().last();
    Instant due =
        spec.schedule() instanceof Schedule.FixedDelay
            ? earliest(spec.bounds(), now)
            : dueTimes.next(spec, now);
    if (due == null) {
      String field =
          switch (spec.schedule()) {
            case Schedule.Cron _ -> "/cron_expression";
            case Schedule.Recurrence _ -> "/rrule";
            case Schedule.FixedDelay _ -> "/fixed_delay";
            case Schedule.After _ -> "/after";
            case Schedule.Manual _ -> "/manual";
            case Schedule.Once _, Schedule.Every _, Schedule.EveryPeriod _ -> "/interval";
          };
      String leftOut = new SchedulePeriods(dueTimes, spec).leftOutAfter(now);
      if (leftOut != null) {
        throw bad(field, "has no time left: " + leftOut + "; set a new start_date to run then");
      }
      String why = last == null ? "is never due" : "is not due before last_date " + last;
      throw bad(field, spec.exclude().isNothing() ? why : why + " outside the excluded times");
    }
    return due;
  }

  /// Returns the first instant after `now` that is within the bounds, or null if there is none.
  private static @Nullable Instant earliest(Bounds bounds, Instant now) {
    Instant start = bounds.start();
    Instant next = now.plusMillis(1);
    Instant first =
        (start != null && start.isAfter(next) ? start : next).truncatedTo(ChronoUnit.MILLIS);
    return bounds.last() != null && first.isAfter(bounds.last()) ? null : first;
  }

  private static void checkEnd(Bounds bounds, Instant now) {
    Instant start = bounds.start();
    Instant last = bounds.last();
    if (last != null && (last.isBefore(now) || (start != null && last.isBefore(start)))) {
      throw bad("/last_date", last + " is in the past or before start_date");
    }
  }

  static ProblemException bad(String pointer, String detail) {
    return new ProblemException(Problem.field(pointer, detail));
  }
}
