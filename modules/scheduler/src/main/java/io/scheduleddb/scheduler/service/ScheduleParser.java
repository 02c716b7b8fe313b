package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.DstRules;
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
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the fields that say when into a schedule: exactly one of `timestamp`, `delay`,
/// `cron_expression`, `interval` and `rrule`, with the fields that go with it. Of the others, those
/// that would change nothing are passed over, and those that promise something are refused. A
/// `timestamp` beside the `cron_expression` of a job that is said to be recurring is its first run.
record ScheduleParser(JobDraft draft, Instant now) {
  private static final Duration LEAST_INTERVAL = Duration.ofSeconds(1);

  /// Intervals longer than this are a slip of the pen.
  private static final Duration MOST_INTERVAL = Duration.ofDays(366L * 10);

  /// The last due instant that can be stored and written as RFC 3339.
  private static final Instant END = Instant.parse("9999-12-31T23:59:59.999Z");

  /// The zone may stand before a unix expression, as some schedulers have it.
  private static final Pattern ZONED = Pattern.compile("(?:CRON_)?TZ=(\\S+)\\s+(.+)");

  Schedule schedule() {
    checkOne();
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
    List<String> said = new ArrayList<>(1);
    for (JobField<?> field : JobSchema.SCHEDULES) {
      boolean first = field == JobSchema.TIMESTAMP && firstRun(draft) != null;
      if (draft.get(field) != null && !first) {
        said.add(field.name());
      }
    }
    String rule = "a job has exactly one of timestamp, delay, cron_expression, interval and rrule";
    if (said.isEmpty()) {
      throw JobAdmission.bad("/timestamp", "is missing; " + rule);
    }
    if (said.size() > 1) {
      throw new ProblemException(
          new Problem(
              Problem.Kind.INVALID_REQUEST,
              String.join(" and ", said) + " exclude each other; " + rule,
              said.stream().map(name -> collision(name, said)).toList()));
    }
  }

  private static Problem.FieldError collision(String name, List<String> said) {
    List<String> others = said.stream().filter(other -> !other.equals(name)).toList();
    return new Problem.FieldError("/" + name, "can't stand beside " + String.join(" and ", others));
  }

  /// An instant has no use for a zone; but its name must be one. When a job runs first, whatever
  /// its expression says; null when the expression alone counts.
  static @Nullable Instant firstRun(JobDraft draft) {
    boolean first =
        draft.get(JobSchema.TYPE, false) && draft.get(JobSchema.CRON_EXPRESSION) != null;
    return first ? draft.get(JobSchema.TIMESTAMP) : null;
  }

  private Schedule once() {
    only("/anchor", draft.get(JobSchema.ANCHOR), "interval or rrule");
    if (draft.get(JobSchema.TIME_ZONE) != null) {
      zone();
    }
    Instant timestamp = draft.get(JobSchema.TIMESTAMP);
    if (timestamp != null) {
      return new Schedule.Once(timestamp.truncatedTo(ChronoUnit.MILLIS));
    }
    Duration delay = draft.get(JobSchema.DELAY, Duration.ZERO);
    if (delay.isNegative() || delay.compareTo(Duration.between(now, END)) > 0) {
      throw JobAdmission.bad("/delay", delay + " is negative or leads beyond the year 9999");
    }
    return new Schedule.Once(now.plus(delay).truncatedTo(ChronoUnit.MILLIS));
  }

  private Schedule cron(String expression) {
    only("/anchor", draft.get(JobSchema.ANCHOR), "interval or rrule");
    Schedule.Dialect dialect = draft.get(JobSchema.CRON_DIALECT, Schedule.Dialect.UNIX);
    Matcher zoned = ZONED.matcher(expression.strip());
    boolean names = dialect == Schedule.Dialect.UNIX && zoned.matches();
    ZoneId zone = names ? ZoneNameParser.read("/cron_expression", zoned.group(1)) : zone();
    if (names && draft.get(JobSchema.TIME_ZONE) != null && !zone.equals(zone())) {
      throw JobAdmission.bad("/cron_expression", "names " + zone + ", but time_zone is " + zone());
    }
    String times = names ? zoned.group(2) : expression.strip();
    Schedule.Cron cron = new Schedule.Cron(times, zone.getId(), dialect, dst());
    try {
      return ScheduleCalculator.read(cron);
    } catch (IllegalArgumentException e) {
      throw JobAdmission.bad("/cron_expression", String.valueOf(e.getMessage()));
    }
  }

  /// Counted from `anchor`, else from `start_date`, else from now.
  private Schedule every(JobInterval interval) {
    Instant start = draft.get(JobSchema.ANCHOR, draft.get(JobSchema.START_DATE, now));
    Instant anchor = start.truncatedTo(ChronoUnit.MILLIS);
    String zone = zone().getId();
    return switch (interval) {
      case JobInterval.Exact(Duration exact) -> {
        if (exact.compareTo(LEAST_INTERVAL) < 0 || exact.compareTo(MOST_INTERVAL) > 0) {
          throw JobAdmission.bad("/interval", exact + " is not in PT1S to P3660D");
        }
        if (exact.toNanosPart() % 1_000_000 != 0) {
          throw JobAdmission.bad("/interval", exact + " has a fraction of a millisecond");
        }
        yield new Schedule.Every(exact, anchor);
      }
      case JobInterval.Civil(Period civil) -> {
        checkCivil(civil);
        yield new Schedule.EveryPeriod(civil, anchor, zone, dst());
      }
    };
  }

  /// The rule starts at its own `DTSTART` or at `anchor`, else at `start_date`, else now.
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
      throw JobAdmission.bad(
          "/anchor", anchor + " has a fraction of a second, which an rrule can't");
    }
    if (rule.start() == null) {
      return anchor;
    }
    Instant start = rule.start().atZone(rule.utc() ? ZoneOffset.UTC : zone).toInstant();
    if (anchor != null && !anchor.equals(start)) {
      throw JobAdmission.bad("/anchor", anchor + " is not the DTSTART of the rrule, " + start);
    }
    return start;
  }

  private ZoneId zone(RecurrenceRuleText rule) {
    if (rule.zone() == null) {
      return zone();
    }
    ZoneId zone = ZoneNameParser.read("/rrule", rule.zone());
    if (draft.get(JobSchema.TIME_ZONE) != null && !zone().equals(zone)) {
      throw JobAdmission.bad("/time_zone", zone() + " is not the TZID of the rrule, " + zone);
    }
    return zone;
  }

  /// A rule has no choice there; what it does anyway may be said.
  private void checkDst(Schedule.Recurrence recurrence) {
    DstRules does = ScheduleCalculator.dst(recurrence);
    DstRules.Gap gap = draft.get(JobSchema.DST_GAP);
    DstRules.Overlap overlap = draft.get(JobSchema.DST_OVERLAP);
    only("/dst_gap", gap == does.gap() ? null : gap, "cron_expression or a calendar interval");
    only(
        "/dst_overlap",
        overlap == does.overlap() ? null : overlap,
        "cron_expression or a calendar interval");
  }

  private static void checkCivil(Period civil) {
    boolean mixed = civil.toTotalMonths() != 0 && civil.getDays() != 0;
    long days = civil.toTotalMonths() * 31 + civil.getDays();
    if (mixed || days < 1 || days > MOST_INTERVAL.toDays() || civil.isNegative()) {
      throw JobAdmission.bad(
          "/interval",
          civil + " must be whole days or weeks, or whole months or years, up to ten years");
    }
  }

  private DstRules dst() {
    return new DstRules(
        draft.get(JobSchema.DST_GAP, DstRules.UNSAID.gap()),
        draft.get(JobSchema.DST_OVERLAP, DstRules.UNSAID.overlap()));
  }

  private ZoneId zone() {
    return ZoneNameParser.read("/time_zone", draft.get(JobSchema.TIME_ZONE, "UTC"));
  }

  private static void only(String pointer, @Nullable Object value, String with) {
    if (value != null) {
      throw JobAdmission.bad(pointer, "goes with " + with + " only");
    }
  }
}
