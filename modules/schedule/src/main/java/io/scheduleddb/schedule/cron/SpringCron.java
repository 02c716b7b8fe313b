package io.scheduleddb.schedule.cron;

import java.util.List;
import java.util.Map;

/// The `spring` dialect: second, minute, hour, day of month, month and day of week, with `L W #`,
/// or a macro. Modeled on `org.springframework.scheduling.support.CronExpression` in Spring
/// Framework 7.
///
/// A day must match both day fields. In those fields, `?` means `*`. Weekdays are numbered from 1
/// (Monday) to 7 (Sunday, also written 0), so `*/2` means Monday, Wednesday, Friday and Sunday. A
/// range can start at, end at or wrap around Sunday.
///
/// This dialect deliberately differs from Spring where Spring is wrong or its behavior is
/// unspecified:
///
/// - The workday nearest to the last day of a month is chosen within that month (Spring skips the
///   month).
/// - `7-7` means Sunday, not every day.
/// - Steps and offsets are bounded.
/// - A search doesn't give up on rare dates.
enum SpringCron implements CronDialect {
  INSTANCE;

  private static final Map<String, Integer> WEEKDAYS =
      Map.of("MON", 1, "TUE", 2, "WED", 3, "THU", 4, "FRI", 5, "SAT", 6, "SUN", 7);

  private static final DayFields DAYS =
      new DayFields(
          CronField.DAY_OF_MONTH, new CronField("day-of-week", 0, 7, 1, 7, WEEKDAYS, 7), 0);

  /// The fields in order.
  static final List<CronField> FIELDS =
      List.of(
          CronField.SECOND,
          CronField.MINUTE,
          CronField.HOUR,
          DAYS.month(),
          CronField.MONTH,
          DAYS.week());

  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 0 1 1 *",
          "@annually", "0 0 0 1 1 *",
          "@monthly", "0 0 0 1 * *",
          "@weekly", "0 0 0 * * 0",
          "@daily", "0 0 0 * * *",
          "@midnight", "0 0 0 * * *",
          "@hourly", "0 0 * * * *");

  @Override
  public CronTimes read(String expression) {
    List<String> fields = CronDialect.fields(CronDialect.expand(expression, MACROS));
    if (fields.size() != 6) {
      throw CronDialect.wrongFieldCount(
          expression,
          fields.size(),
          "spring has 6: second minute hour day-of-month month day-of-week");
    }
    return new CronTimes(
        CronDialect.parseWithoutQuestionMark(CronField.SECOND, fields.get(0)),
        CronDialect.parseWithoutQuestionMark(CronField.MINUTE, fields.get(1)),
        CronDialect.parseWithoutQuestionMark(CronField.HOUR, fields.get(2)),
        new CronDays(
            DAYS.ofMonth(star(DAYS.month(), fields.get(3))),
            DAYS.ofWeek(star(DAYS.week(), fields.get(5))),
            false),
        CronDialect.parseWithoutQuestionMark(CronField.MONTH, fields.get(4)),
        null,
        CronDialect.isPeriodic(CronField.HOUR, fields.get(2)));
  }

  private static String star(CronField field, String list) {
    return list.equals("?") ? "*" : CronDialect.requireNoQuestionMark(field, list);
  }

  @Override
  public String write(CronTimes times) {
    CronDays days = times.days();
    CronWriter week = new CronWriter(0, 6);
    return "%s %s %s %s %s %s"
        .formatted(
            CronWriter.SIXTY.any(times.seconds()),
            CronWriter.SIXTY.any(times.minutes()),
            CronWriter.HOURS.list(times.hours(), times.followsClock()),
            CronWriter.DATES.anyDays(days.ofMonth(), DAYS),
            CronWriter.MONTHS.any(times.months()),
            week.anyDays(days.ofWeek(), DAYS));
  }
}
