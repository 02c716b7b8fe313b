package io.scheduleddb.schedule.cron;

import io.scheduleddb.api.schedule.Schedule.Dialect;
import java.time.DayOfWeek;
import java.time.Month;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Rewrites an expression that is invalid in its dialect but unambiguous: ranges that wrap around
/// (`SAT-SUN`, `22-2`), full names (`Monday`), and macros in any letter case.
///
/// The rewritten expression is what gets stored, so that nodes of earlier versions can read it.
public final class CronNormalizer {
  /// The expansions of macros for the `quartz` dialect. Quartz itself has no macros, but each macro
  /// is unambiguous because it has the same meaning in all other dialects.
  private static final Map<String, String> QUARTZ =
      Map.of(
          "@yearly", "0 0 0 1 1 ?",
          "@annually", "0 0 0 1 1 ?",
          "@monthly", "0 0 0 1 * ?",
          "@weekly", "0 0 0 ? * 1",
          "@daily", "0 0 0 * * ?",
          "@midnight", "0 0 0 * * ?",
          "@hourly", "0 0 * * * ?");

  private static final List<String> NAMES =
      Stream.concat(Arrays.stream(DayOfWeek.values()), Arrays.stream(Month.values()))
          .map(Enum::name)
          .toList();

  private static final Pattern LONG_NAME = Pattern.compile("[A-Za-z]{4,}");

  /// Matches a range, but not `L-3`, which is an offset from the last day of the month.
  private static final Pattern RANGE = Pattern.compile("(?!L-)(\\w+)-(\\w+)(/\\d+)?");

  /// `WIDE_SPACE` and `DASH` match Unicode spaces and dashes, which appear in expressions copied
  /// from web pages and word processors.
  private static final Pattern WIDE_SPACE = Pattern.compile("(?U)\\s+");

  private static final Pattern DASH = Pattern.compile("[\\u2010-\\u2015\\u2212]");

  private static final Map<String, String> FOREIGN_PREFIXES =
      Map.of(
          "@every", "is an interval; use the interval field, for example 1h30m",
          "rate(", "is an interval; use the interval field, for example 1h30m",
          "tz=", "includes a time zone; use the time_zone field",
          "cron_tz=", "includes a time zone; use the time_zone field",
          "cron(", "is in AWS syntax; remove cron() and the year field");

  private CronNormalizer() {}

  /// @throws IllegalArgumentException if the text uses another scheduler's syntax, or contains
  ///   something that belongs in another job field, such as a time zone
  public static String plain(Dialect dialect, String expression) {
    String blanks = WIDE_SPACE.matcher(expression).replaceAll(" ").strip();
    String text = DASH.matcher(blanks).replaceAll("-");
    String lower = text.toLowerCase(Locale.ROOT);
    FOREIGN_PREFIXES.forEach((begin, why) -> {
      if (lower.startsWith(begin)) {
        throw new IllegalArgumentException("\"" + text + "\" " + why);
      }
    });
    if (lower.startsWith("@")) {
      return dialect == Dialect.QUARTZ ? QUARTZ.getOrDefault(lower, lower) : lower;
    }
    List<String> fields = new ArrayList<>(List.of(text.split(" ")));
    List<CronField> known = known(dialect);
    for (int i = 0; i < Math.min(fields.size(), known.size()); i++) {
      String abbreviated = LONG_NAME.matcher(fields.get(i)).replaceAll(CronNormalizer::abbreviate);
      fields.set(i, field(known.get(i), abbreviated));
    }
    if (dialect == Dialect.QUARTZ && fields.size() > 5) {
      placeQuestionMark(fields);
    }
    return String.join(" ", fields);
  }

  private static List<CronField> known(Dialect dialect) {
    return switch (dialect) {
      case UNIX -> UnixCron.FIELDS;
      case QUARTZ -> QuartzCron.FIELDS;
      case SPRING -> SpringCron.FIELDS;
    };
  }

  private static String abbreviate(MatchResult word) {
    String upper = word.group().toUpperCase(Locale.ROOT);
    return NAMES.stream().anyMatch(name -> name.startsWith(upper))
        ? upper.substring(0, 3)
        : Matcher.quoteReplacement(word.group());
  }

  /// Replaces each range that wraps around with its values.
  private static String field(CronField field, String list) {
    Stream<String> elements = Arrays.stream(list.split(",", -1));
    return String.join(",", elements.map(element -> element(field, element)).toList());
  }

  private static String element(CronField field, String element) {
    Matcher range = RANGE.matcher(element);
    if (!range.matches() || field.value(range.group(1)) <= field.value(range.group(2))) {
      return element;
    }
    BitSet numbers = new BitSet();
    field.wrapping().read(element, numbers::set);
    return String.join(",", CronWriter.parts(numbers));
  }

  /// Quartz requires `?` in exactly one day field. Puts it in the field that is unrestricted.
  private static void placeQuestionMark(List<String> fields) {
    if (fields.get(3).equals("?") && fields.get(5).equals("?")) {
      fields.set(3, "*");
    } else if (!fields.get(3).equals("?") && fields.get(5).equals("*")) {
      fields.set(5, "?");
    } else if (fields.get(3).equals("*") && !fields.get(5).equals("?")) {
      fields.set(3, "?");
    }
  }
}
