package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.schedule.Schedule;
import java.util.List;
import java.util.Map;

/// Parses the cron expressions of one dialect into [CronTimes], and formats them canonically in the
/// same dialect.
public sealed interface CronDialect permits UnixCron, QuartzCron, SpringCron {

  /// @throws IllegalArgumentException with a message for the user
  CronTimes read(String expression);

  /// Formats `times` canonically. The text has no names or macros, and expressions that match the
  /// same values get the same text.
  String write(CronTimes times);

  static CronDialect of(Schedule.Dialect dialect) {
    return switch (dialect) {
      case UNIX -> UnixCron.INSTANCE;
      case QUARTZ -> QuartzCron.INSTANCE;
      case SPRING -> SpringCron.INSTANCE;
    };
  }

  /// Splits an expression into its whitespace-separated fields.
  static List<String> fields(String expression) {
    return List.of(expression.strip().split("[ \t]+"));
  }

  /// Expands a macro, and returns any other expression unchanged.
  static String expand(String expression, Map<String, String> macros) {
    String text = expression.strip();
    if (!text.startsWith("@")) {
      return text;
    }
    String plain = macros.get(text);
    if (plain == null) {
      throw new IllegalArgumentException(
          "unknown macro \"%s\"; expected one of %s"
              .formatted(text, macros.keySet().stream().sorted().toList()));
    }
    return plain;
  }

  /// Returns whether an hour field runs around the clock, as in Debian's cron(8), instead of at
  /// fixed hours. `0/2` and `0-23/2` are other spellings of `*/2`, and any list of all hours is one
  /// of `*`.
  static boolean isPeriodic(CronField field, String hours) {
    return hours.startsWith("*")
        || hours.startsWith("0/")
        || hours.startsWith("0-23/")
        || CronWriter.HOURS.isAll(field.bits(hours));
  }

  /// Parses a field in which `?` is not allowed.
  static long parseWithoutQuestionMark(CronField field, String list) {
    return field.bits(requireNoQuestionMark(field, list));
  }

  /// Returns `list` after checking that it contains no `?`.
  static String requireNoQuestionMark(CronField field, String list) {
    if (list.indexOf('?') >= 0) {
      throw new IllegalArgumentException(
          "\"%s\" in field %s: ? is only allowed as an entire day field"
              .formatted(list, field.name()));
    }
    return list;
  }

  /// Returns the error for an expression with the wrong number of fields.
  static IllegalArgumentException wrongFieldCount(String expression, int count, String expected) {
    return new IllegalArgumentException(
        "\"%s\" has %d fields; the dialect %s".formatted(expression.strip(), count, expected));
  }
}
