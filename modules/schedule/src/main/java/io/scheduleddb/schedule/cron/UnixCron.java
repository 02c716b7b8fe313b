package io.scheduleddb.schedule.cron;

import java.util.List;
import java.util.Map;

/// The `unix` dialect: minute, hour, day of month, month and day of week, with `L W #`, or a macro.
/// Modeled on Vixie cron's crontab(5).
///
/// If both day fields are restricted, a day only needs to match one of them. If either field begins
/// with `*` or `?`, a day must match both (see the note in crontab(5)).
///
/// [CronRandomValues] replaces random values (`~`) before parsing.
enum UnixCron implements CronDialect {
  INSTANCE;

  private static final Map<String, Integer> WEEKDAYS =
      Map.of("SUN", 0, "MON", 1, "TUE", 2, "WED", 3, "THU", 4, "FRI", 5, "SAT", 6);

  /// 0 and 7 are both Sunday.
  private static final DayFields DAYS =
      new DayFields(
          CronField.DAY_OF_MONTH, new CronField("day-of-week", 0, 7, 0, 6, WEEKDAYS, 0), 0);

  /// The fields in order.
  static final List<CronField> FIELDS =
      List.of(CronField.MINUTE, CronField.HOUR, DAYS.month(), CronField.MONTH, DAYS.week());

  /// A hint for expressions with six or seven fields, which are probably in another dialect.
  private static final String ANOTHER_DIALECT =
      ". An expression with seconds needs cron_dialect quartz or spring";

  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  @Override
  public CronTimes read(String expression) {
    List<String> fields = CronDialect.fields(CronDialect.expand(expression, MACROS));
    if (fields.size() != 5) {
      String expected = "unix has 5: minute hour day-of-month month day-of-week";
      boolean another = fields.size() == 6 || fields.size() == 7;
      throw CronDialect.wrongFieldCount(
          expression, fields.size(), another ? expected + ANOTHER_DIALECT : expected);
    }
    boolean either = !startsWild(fields.get(2)) && !startsWild(fields.get(4));
    return new CronTimes(
        1,
        CronField.MINUTE.bits(fields.get(0)),
        CronField.HOUR.bits(fields.get(1)),
        new CronDays(DAYS.ofMonth(fields.get(2)), DAYS.ofWeek(fields.get(4)), either),
        CronField.MONTH.bits(fields.get(3)),
        null,
        CronDialect.isPeriodic(CronField.HOUR, fields.get(1)));
  }

  private static boolean startsWild(String field) {
    return field.startsWith("*") || field.startsWith("?");
  }

  /// Formats `times` canonically. Keeps a leading `*` where it affects the meaning. In the hour
  /// field, it determines how a repeated hour is handled. In the day fields, it determines whether
  /// a day must match both fields.
  @Override
  public String write(CronTimes times) {
    CronDays days = times.days();
    CronWriter dates = CronWriter.DATES;
    CronWriter week = new CronWriter(0, 6);
    boolean everyDate = dates.isAll(DAYS.numbers(days.ofMonth()));
    boolean everyWeekday = week.isAll(DAYS.numbers(days.ofWeek()));
    boolean canStar = !everyWeekday && dates.canStar(DAYS.numbers(days.ofMonth()));
    boolean starDates = !days.either() && (everyDate || canStar);
    boolean starWeek = !days.either() && (everyWeekday || !starDates);
    return "%s %s %s %s %s"
        .formatted(
            CronWriter.SIXTY.any(times.minutes()),
            CronWriter.HOURS.list(times.hours(), times.followsClock()),
            dates.days(days.ofMonth(), starDates, DAYS),
            CronWriter.MONTHS.any(times.months()),
            week.days(days.ofWeek(), starWeek, DAYS));
  }
}
