package io.scheduleddb.schedule.cron;

import java.util.BitSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The `quartz` dialect: second, minute, hour, day of month, month, day of week and an optional
/// year, with `L W #`. Modeled on `org.quartz.CronExpression` in Quartz 2.5.
///
/// Exactly one of the day fields is `?`. Weekdays are numbered from 1 (Sunday) to 7 (Saturday), and
/// a lone `L` means Saturday. In every field except the year, a range can wrap around, as in `22-2`
/// and `NOV-FEB`.
///
/// This dialect deliberately differs from Quartz where Quartz is wrong or its behavior is
/// unspecified:
///
/// - Steps after names take effect (`MON-FRI/2`).
/// - `L`, `W` and `#` can appear in lists.
/// - Trailing text after an element is rejected.
/// - Years range from 1970 to 2099.
/// - The first workday is found even if the 1st is a Saturday.
enum QuartzCron implements CronDialect {
  INSTANCE;

  private static final Map<String, Integer> WEEKDAYS =
      Map.of("SUN", 1, "MON", 2, "TUE", 3, "WED", 4, "THU", 5, "FRI", 6, "SAT", 7);

  private static final DayFields DAYS =
      new DayFields(
          CronField.DAY_OF_MONTH.wrapping(),
          new CronField("day-of-week", 1, 7, 1, 7, WEEKDAYS, 7),
          1);

  private static final CronField SECOND = CronField.SECOND.wrapping();
  private static final CronField MINUTE = CronField.MINUTE.wrapping();
  private static final CronField HOUR = CronField.HOUR.wrapping();
  private static final CronField MONTH = CronField.MONTH.wrapping();
  private static final CronField YEAR = CronField.plain("year", 1970, 2099, Map.of());

  /// The fields in order, without the year.
  static final List<CronField> FIELDS =
      List.of(SECOND, MINUTE, HOUR, DAYS.month(), MONTH, DAYS.week());

  @Override
  public CronTimes read(String expression) {
    List<String> fields = CronDialect.fields(expression);
    if (fields.size() < 6 || fields.size() > 7) {
      throw CronDialect.wrongFieldCount(
          expression,
          fields.size(),
          "quartz has 6 or 7: second minute hour day-of-month month day-of-week [year]");
    }
    return new CronTimes(
        CronDialect.parseWithoutQuestionMark(SECOND, fields.get(0)),
        CronDialect.parseWithoutQuestionMark(MINUTE, fields.get(1)),
        CronDialect.parseWithoutQuestionMark(HOUR, fields.get(2)),
        days(fields.get(3), fields.get(5)),
        CronDialect.parseWithoutQuestionMark(MONTH, fields.get(4)),
        fields.size() < 7 ? null : years(fields.get(6)),
        CronDialect.isPeriodic(HOUR, fields.get(2)));
  }

  private static CronDays days(String ofMonth, String ofWeek) {
    boolean oneIsQuestionMark = ofMonth.equals("?") != ofWeek.equals("?");
    boolean hasExtraQuestionMark =
        (ofMonth + ofWeek).indexOf('?') != (ofMonth + ofWeek).lastIndexOf('?');
    if (!oneIsQuestionMark || hasExtraQuestionMark) {
      throw new IllegalArgumentException(
          "\"%s\" in field day-of-month and \"%s\" in field day-of-week: exactly one must be ?"
              .formatted(ofMonth, ofWeek));
    }
    String week = ofWeek.equalsIgnoreCase("L") ? "SAT" : ofWeek;
    return new CronDays(DAYS.ofMonth(ofMonth), DAYS.ofWeek(week), false);
  }

  private static @Nullable BitSet years(String list) {
    if (list.equals("*")) {
      return null;
    }
    BitSet years = new BitSet();
    for (String element : CronDialect.requireNoQuestionMark(YEAR, list).split(",", -1)) {
      YEAR.read(element, years::set);
    }
    return years;
  }

  @Override
  public String write(CronTimes times) {
    CronDays days = times.days();
    CronWriter week = new CronWriter(1, 7);
    String ofMonth = CronWriter.DATES.anyDays(days.ofMonth(), DAYS);
    String ofWeek = week.anyDays(days.ofWeek(), DAYS);
    return "%s %s %s %s %s %s%s"
        .formatted(
            CronWriter.SIXTY.any(times.seconds()),
            CronWriter.SIXTY.any(times.minutes()),
            CronWriter.HOURS.list(times.hours(), times.followsClock()),
            ofWeek.equals("*") ? ofMonth : "?",
            CronWriter.MONTHS.any(times.months()),
            ofWeek.equals("*") ? "?" : ofWeek,
            times.years() == null ? "" : " " + String.join(",", CronWriter.parts(times.years())));
  }
}
