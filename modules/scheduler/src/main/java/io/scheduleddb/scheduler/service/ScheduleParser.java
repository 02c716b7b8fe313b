package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.schedule.RecurrenceRuleText;
import io.scheduleddb.schedule.ScheduleCalculator;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the schedule of a draft: exactly one of `timestamp`, `delay`, `cron_expression`,
/// `interval`, `fixed_delay` and `rrule`, and the fields that belong to it. Other schedule fields
/// are ignored if they would have no effect, and rejected otherwise. If a job of type `recurring`
/// has both a `cron_expression` and a `timestamp`, the timestamp is its first run.
record ScheduleParser(JobDraft draft, Instant now) {
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

  /// The longest interval. A longer one is assumed to be a typo.
  private static final Duration MAX_INTERVAL = Duration.ofDays(366L * 10);

  /// The last due instant that can be stored and written as RFC 3339.
  private static final Instant END = Instant.parse("9999-12-31T23:59:59.999Z");

  /// Matches a Unix expression with a time zone prefix, which some schedulers support.
  private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.+)");

  Schedule schedule() {
    checkOne();
    if (draft.get(JobSchema.DELAY) == null) {
      rejectIfSet("/max_delay", draft.get(JobSchema.MAX_DELAY), "delay");
    }
    if (draft.get(JobSchema.MANUAL, false)) {
      rejectTimes("manual");
      return new Schedule.Manual();
    }
    Duration fixedDelay = draft.get(JobSchema.FIXED_DELAY);
    if (fixedDelay != null) {
      return fixedDelay(fixedDelay);
    }
    List<String> after = draft.get(JobSchema.AFTER);
    if (after != null) {
      return after(after);
    }
    rejectIfSet("/after_outcome", draft.get(JobSchema.AFTER_OUTCOME), "after");
    String cron = draft.get(JobSchema.CRON_EXPRESSION);
    if (cron != null) {
      return cron(cron);
    }
    JobInterval interval = draft.get(JobSchema.INTERVAL);
    if (interval != null) {
      return every(interval);
    }
    String rule = draft.get(JobSchema.RRULE);
    return rule != null ? recurrence(rule) : once();
  }

  private void checkOne() {
    List<String> present = new ArrayList<>(1);
    for (JobField<?> field : JobSchema.SCHEDULES) {
      boolean first = field == JobSchema.TIMESTAMP && firstRun(draft) != null;
      boolean wait = field == JobSchema.DELAY && draft.get(JobSchema.AFTER) != null;
      if (draft.get(field) != null && !first && !wait) {
        present.add(field.name());
      }
    }
    String rule =
        "a job needs exactly one of timestamp, delay, cron_expression, interval, fixed_delay,"
            + " rrule, after and manual";
    if (present.isEmpty()) {
      throw JobAdmission.bad("/timestamp", "is missing; " + rule);
    }
    if (present.size() > 1) {
      throw new ProblemException(
          new Problem(
              Problem.Kind.INVALID_REQUEST,
              String.join(" and ", present) + " are mutually exclusive; " + rule,
              present.stream().map(name -> collision(name, present)).toList()));
    }
  }

  private static Problem.FieldError collision(String name, List<String> present) {
    List<String> others = present.stream().filter(other -> !other.equals(name)).toList();
    return new Problem.FieldError(
        "/" + name, "can't be combined with " + String.join(" and ", others));
  }

  /// Returns the job's explicit first run, which need not match its cron expression, or null if it
  /// has none.
  static @Nullable Instant firstRun(JobDraft draft) {
    boolean first =
        draft.get(JobSchema.TYPE, false) && draft.get(JobSchema.CRON_EXPRESSION) != null;
    return first ? draft.get(JobSchema.TIMESTAMP) : null;
  }

  private Schedule once() {
    rejectIfSet("/anchor", draft.get(JobSchema.ANCHOR), "interval or rrule");
    if (draft.get(JobSchema.TIME_ZONE) != null) {
      zone(); // The zone is unused, but it must be valid.
    }
    Instant timestamp = draft.get(JobSchema.TIMESTAMP);
    if (timestamp != null) {
      return new Schedule.Once(timestamp.truncatedTo(ChronoUnit.MILLIS));
    }
    Duration delay = draft.get(JobSchema.DELAY, Duration.ZERO);
    if (delay.isNegative() || delay.compareTo(Duration.between(now, END)) > 0) {
      throw JobAdmission.bad("/delay", delay + " must not be negative or end after the year 9999");
    }
    return new Schedule.Once(now.plus(delay).truncatedTo(ChronoUnit.MILLIS), debounce(delay));
  }

  private Schedule.@Nullable Debounce debounce(Duration delay) {
    Duration max = draft.get(JobSchema.MAX_DELAY);
    if (max == null) {
      return null;
    }
    if (max.compareTo(delay) < 0) {
      throw JobAdmission.bad("/max_delay", max + " must be at least the delay, " + delay);
    }
    return new Schedule.Debounce(
        now.truncatedTo(ChronoUnit.MILLIS), max.truncatedTo(ChronoUnit.MILLIS));
  }

  private Schedule fixedDelay(Duration delay) {
    rejectIfSet("/anchor", draft.get(JobSchema.ANCHOR), "interval or rrule");
    zone(); // The zone is unused, but it must be valid.
    if (delay.toNanosPart() % 1_000_000 != 0) {
      throw JobAdmission.bad("/fixed_delay", delay + " must be a whole number of milliseconds");
    }
    // The state machine sets these due times, and it never evaluates a calendar.
    String computable = "cron_expression, interval or rrule";
    List<String> calendars = draft.get(JobSchema.EXCLUDE_CALENDARS, List.of());
    rejectIfSet("/exclude_calendars", calendars.isEmpty() ? null : calendars, computable);
    Exclusions own = draft.get(JobSchema.EXCLUDE);
    rejectIfSet("/exclude", own == null || own.size() == 0 ? null : own, computable);
    return new Schedule.FixedDelay(delay);
  }

  private Schedule after(List<String> predecessors) {
    if (predecessors.isEmpty()) {
      throw JobAdmission.bad("/after", "must name at least one job");
    }
    Set<String> seen = new HashSet<>();
    for (String name : predecessors) {
      if (!seen.add(name)) {
        throw JobAdmission.bad("/after/" + seen.size(), "\"" + name + "\" is listed twice");
      }
    }
    rejectTimes("after");
    return new Schedule.After(
        predecessors,
        draft.get(JobSchema.AFTER_OUTCOME, AfterOutcome.COMPLETED),
        draft.get(JobSchema.DELAY, Duration.ZERO).truncatedTo(ChronoUnit.MILLIS),
        draft.get(JobSchema.TYPE));
  }

  /// Rejects the fields that shape scheduled times, for a job that has none of its own.
  private void rejectTimes(String schedule) {
    zone(); // The zone is unused, but it must be valid.
    for (JobField<?> field :
        List.of(
            JobSchema.MAX_DELAY,
            JobSchema.ANCHOR,
            JobSchema.START_DATE,
            JobSchema.LAST_DATE,
            JobSchema.MAX_OCCURRENCES,
            JobSchema.EXCLUDE_CALENDARS,
            JobSchema.EXCLUDE)) {
      Object value = draft.get(field);
      if (value != null && !value.equals(List.of())) {
        throw JobAdmission.bad("/" + field, "can't be combined with " + schedule);
      }
    }
  }

  private Schedule cron(String expression) {
    rejectIfSet("/anchor", draft.get(JobSchema.ANCHOR), "interval or rrule");
    Schedule.Dialect dialect = draft.get(JobSchema.CRON_DIALECT, Schedule.Dialect.UNIX);
    Matcher zoned = ZONED.matcher(expression.strip());
    boolean hasZonePrefix = dialect == Schedule.Dialect.UNIX && zoned.matches();
    ZoneId zone = hasZonePrefix ? ZoneNameParser.read("/cron_expression", zoned.group(1)) : zone();
    if (hasZonePrefix && draft.get(JobSchema.TIME_ZONE) != null && !zone.equals(zone())) {
      throw JobAdmission.bad(
          "/cron_expression", "specifies " + zone + ", but time_zone is " + zone());
    }
    String times = hasZonePrefix ? zoned.group(2) : expression.strip();
    Schedule.Cron cron = new Schedule.Cron(times, zone.getId(), dialect, dst());
    try {
      return ScheduleCalculator.read(cron);
    } catch (IllegalArgumentException e) {
      throw JobAdmission.bad("/cron_expression", String.valueOf(e.getMessage()));
    }
  }

  /// Parses an interval. It starts at `anchor`, `start_date` or now, in that order of preference.
  private Schedule every(JobInterval interval) {
    Instant start = draft.get(JobSchema.ANCHOR, draft.get(JobSchema.START_DATE, now));
    Instant anchor = start.truncatedTo(ChronoUnit.MILLIS);
    String zone = zone().getId();
    return switch (interval) {
      case JobInterval.Exact(Duration exact) -> {
        if (exact.compareTo(MIN_INTERVAL) < 0 || exact.compareTo(MAX_INTERVAL) > 0) {
          throw JobAdmission.bad("/interval", exact + " must be between PT1S and P3660D");
        }
        if (exact.toNanosPart() % 1_000_000 != 0) {
          throw JobAdmission.bad("/interval", exact + " must be a whole number of milliseconds");
        }
        yield new Schedule.Every(exact, anchor);
      }
      case JobInterval.Civil(Period civil) -> {
        checkCivil(civil);
        yield new Schedule.EveryPeriod(civil, anchor, zone, dst());
      }
    };
  }

  /// Parses a recurrence rule. It starts at its `DTSTART` or at `anchor`. If neither is set, it
  /// starts at `start_date`, or else now.
  private Schedule recurrence(String rule) {
    try {
      RecurrenceRuleText text = RecurrenceRuleText.read(rule);
      ZoneId zone = zone(text);
      Instant anchor = anchor(text, zone);
      Instant from = anchor != null ? anchor : draft.get(JobSchema.START_DATE, now);
      Schedule.Recurrence recurrence =
          ScheduleCalculator.recurrence(
              text.rule(), from.truncatedTo(ChronoUnit.SECONDS), zone.getId());
      checkDst(recurrence);
      return recurrence;
    } catch (IllegalArgumentException e) {
      throw JobAdmission.bad("/rrule", String.valueOf(e.getMessage()));
    }
  }

  private @Nullable Instant anchor(RecurrenceRuleText rule, ZoneId zone) {
    Instant anchor = draft.get(JobSchema.ANCHOR);
    if (anchor != null && anchor.getNano() != 0) {
      throw JobAdmission.bad("/anchor", anchor + " must be a whole second when used with rrule");
    }
    if (rule.start() == null) {
      return anchor;
    }
    Instant start = rule.start().atZone(rule.utc() ? ZoneOffset.UTC : zone).toInstant();
    if (anchor != null && !anchor.equals(start)) {
      throw JobAdmission.bad(
          "/anchor", anchor + " differs from the DTSTART of the rrule, " + start);
    }
    return start;
  }

  private ZoneId zone(RecurrenceRuleText rule) {
    if (rule.zone() == null) {
      return zone();
    }
    ZoneId zone = ZoneNameParser.read("/rrule", rule.zone());
    if (draft.get(JobSchema.TIME_ZONE) != null && !zone().equals(zone)) {
      throw JobAdmission.bad("/time_zone", zone() + " differs from the TZID of the rrule, " + zone);
    }
    return zone;
  }

  /// Rejects DST settings that differ from the fixed behavior of recurrence rules.
  private void checkDst(Schedule.Recurrence recurrence) {
    DstRules fixed = ScheduleCalculator.dst(recurrence);
    DstRules.Gap gap = draft.get(JobSchema.DST_GAP);
    DstRules.Overlap overlap = draft.get(JobSchema.DST_OVERLAP);
    rejectIfSet(
        "/dst_gap", gap == fixed.gap() ? null : gap, "cron_expression or a calendar interval");
    rejectIfSet(
        "/dst_overlap",
        overlap == fixed.overlap() ? null : overlap,
        "cron_expression or a calendar interval");
  }

  private static void checkCivil(Period civil) {
    boolean mixed = civil.toTotalMonths() != 0 && civil.getDays() != 0;
    long days = civil.toTotalMonths() * 31 + civil.getDays();
    if (mixed || days < 1 || days > MAX_INTERVAL.toDays() || civil.isNegative()) {
      throw JobAdmission.bad(
          "/interval",
          civil + " must be whole days or weeks, or whole months or years, up to ten years");
    }
  }

  private DstRules dst() {
    return new DstRules(
        draft.get(JobSchema.DST_GAP, DstRules.UNSPECIFIED.gap()),
        draft.get(JobSchema.DST_OVERLAP, DstRules.UNSPECIFIED.overlap()));
  }

  private ZoneId zone() {
    return ZoneNameParser.read("/time_zone", draft.get(JobSchema.TIME_ZONE, "UTC"));
  }

  private static void rejectIfSet(String pointer, @Nullable Object value, String with) {
    if (value != null) {
      throw JobAdmission.bad(pointer, "is allowed only with " + with);
    }
  }
}
