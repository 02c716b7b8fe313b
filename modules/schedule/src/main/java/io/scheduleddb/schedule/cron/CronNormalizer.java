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

/// Writes an expression that a dialect doesn't take as it is, but that can mean one thing only, in
/// the notation of that dialect: ranges over the end of a field (`SAT-SUN`, `22-2`), whole names
/// (`Monday`), macros in any case.
///
/// What is stored is the notation of the dialect, because nodes of an earlier version read it too.
public final class CronNormalizer {
  /// Quartz has no macros; what these mean is the same everywhere.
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

  /// `L-3` is a day before the last, no range.
  private static final Pattern RANGE = Pattern.compile("(?!L-)(\\w+)-(\\w+)(/\\d+)?");

  /// What web pages and word processors make of blanks and hyphens.
  private static final Pattern WIDE_SPACE = Pattern.compile("(?U)\\s+");

  private static final Pattern DASH = Pattern.compile("[\\u2010-\\u2015\\u2212]");

  private static final Map<String, String> ELSEWHERE =
      Map.of(
          "@every", "is an interval: give it as interval, such as 1h30m",
          "rate(", "is an interval: give it as interval, such as 1h30m",
          "tz=", "names a time zone: give it as time_zone",
          "cron_tz=", "names a time zone: give it as time_zone",
          "cron(", "is written for AWS, with a year at the end: leave out cron() and the year");

  private CronNormalizer() {}

  /// @throws IllegalArgumentException when the text belongs somewhere else
  public static String plain(Dialect dialect, String expression) {
    String blanks = WIDE_SPACE.matcher(expression).replaceAll(" ").strip();
    String text = DASH.matcher(blanks).replaceAll("-");
    String lower = text.toLowerCase(Locale.ROOT);
    ELSEWHERE.forEach((begin, why) -> {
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
      String brief = LONG_NAME.matcher(fields.get(i)).replaceAll(CronNormalizer::brief);
      fields.set(i, field(known.get(i), brief));
    }
    if (dialect == Dialect.QUARTZ && fields.size() > 5) {
      ask(fields);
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

  private static String brief(MatchResult word) {
    String upper = word.group().toUpperCase(Locale.ROOT);
    return NAMES.stream().anyMatch(name -> name.startsWith(upper))
        ? upper.substring(0, 3)
        : Matcher.quoteReplacement(word.group());
  }

  /// The list with the numbers of each range that runs backwards in place of it.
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

  /// Quartz wants `?` in one of the fields for days. Where one is `*`, that is the one.
  private static void ask(List<String> fields) {
    if (fields.get(3).equals("?") && fields.get(5).equals("?")) {
      fields.set(3, "*");
    } else if (!fields.get(3).equals("?") && fields.get(5).equals("*")) {
      fields.set(5, "?");
    } else if (fields.get(3).equals("*") && !fields.get(5).equals("?")) {
      fields.set(3, "?");
    }
  }
}
