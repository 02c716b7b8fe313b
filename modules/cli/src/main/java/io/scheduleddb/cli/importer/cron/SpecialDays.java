package io.scheduleddb.cli.importer.cron;

import java.time.LocalDate;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the items of day fields that use `L`, `W` or `#`.
final class SpecialDays {
  private static final Pattern MONTH_DAY =
      Pattern.compile("(?:L(?:-(30|[12]?\\d))?|(\\d{1,2})(?=W))(W?)");

  private static final Pattern WEEK_DAY = Pattern.compile("(\\d|[A-Z]{3})(?:L|#([1-5]))");

  private SpecialDays() {}

  /// Returns the days that an uppercase item matches, or null if it is an ordinary item.
  static @Nullable Predicate<LocalDate> parse(String item, CronUnit unit) {
    if (unit.equals(CronUnit.MONTH_DAY)) {
      Matcher parts = MONTH_DAY.matcher(item);
      return parts.matches() ? monthDay(parts) : null;
    }
    if (!unit.isWeekDay()) {
      return null;
    }
    if (item.equals("L") && unit.min() == 1) {
      return day -> weekDay(day) == 6;
    }
    Matcher parts = WEEK_DAY.matcher(item);
    if (!parts.matches()) {
      return null;
    }
    int wanted = (unit.value(parts.group(1)) - unit.min()) % 7;
    if (parts.group(2) == null) {
      return day -> weekDay(day) == wanted && day.getDayOfMonth() + 7 > day.lengthOfMonth();
    }
    int week = Integer.parseInt(parts.group(2));
    return day -> weekDay(day) == wanted && (day.getDayOfMonth() + 6) / 7 == week;
  }

  /// Returns the day of the week, where Sunday is 0.
  static int weekDay(LocalDate day) {
    return day.getDayOfWeek().getValue() % 7;
  }

  private static Predicate<LocalDate> monthDay(Matcher parts) {
    int offset = parts.group(1) == null ? 0 : Integer.parseInt(parts.group(1));
    int fixed = parts.group(2) == null ? 0 : CronUnit.MONTH_DAY.value(parts.group(2));
    boolean nearest = !parts.group(3).isEmpty();
    return day -> {
      int number = fixed > 0 ? fixed : day.lengthOfMonth() - offset;
      if (number < 1 || number > day.lengthOfMonth()) {
        return false;
      }
      LocalDate target = day.withDayOfMonth(number);
      return day.equals(nearest ? nearestWeekday(target) : target);
    };
  }

  private static LocalDate nearestWeekday(LocalDate day) {
    return switch (day.getDayOfWeek()) {
      case SATURDAY -> day.plusDays(day.getDayOfMonth() == 1 ? 2 : -1);
      case SUNDAY -> day.plusDays(day.getDayOfMonth() == day.lengthOfMonth() ? -2 : 1);
      default -> day;
    };
  }
}
