package io.scheduleddb.spring;

import java.time.LocalDateTime;
import java.time.temporal.ChronoField;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.springframework.scheduling.support.CronExpression;

/**
 * A field of a Spring cron expression. An element that the server reads as Spring does is kept. Any
 * other is replaced by the values that Spring's own parser matches, or is rejected.
 */
enum CronPosition {
  SECOND(ChronoField.SECOND_OF_MINUTE, "%s * * * * *"),
  MINUTE(ChronoField.MINUTE_OF_HOUR, "0 %s * * * *"),
  HOUR(ChronoField.HOUR_OF_DAY, "0 0 %s * * *"),
  DAY_OF_MONTH(ChronoField.DAY_OF_MONTH, "0 0 0 %s * *"),
  MONTH(ChronoField.MONTH_OF_YEAR, "0 0 0 1 %s *"),
  DAY_OF_WEEK(ChronoField.DAY_OF_WEEK, "0 0 0 * * %s");

  /** A time at which every field has its lowest value, in a month with 31 days. */
  static final LocalDateTime ORIGIN = LocalDateTime.of(2024, 1, 1, 0, 0);

  private static final String VALUE = "(\\d{1,2}|[A-Z]{3})";
  private static final Pattern PLAIN =
      Pattern.compile("(\\*|" + VALUE + "(-" + VALUE + ")?)(/(?<step>\\d{1,2}))?");

  /** Beyond these numbers, Spring's result can fall into another month. */
  private static final String IN_EVERY_MONTH = "(0?[1-9]|1\\d|2[0-7])";

  private static final Pattern RELATIVE_DATE =
      Pattern.compile("L|LW|L-" + IN_EVERY_MONTH + "|" + IN_EVERY_MONTH + "W");
  private static final Pattern RELATIVE_WEEKDAY = Pattern.compile(VALUE + "(L|#[1-5])");
  private static final Pattern SUNDAY_TO_SUNDAY = Pattern.compile("(0?7|SUN)-(0?7|SUN)(/.*)?");

  private final ChronoField field;

  /** An expression that restricts only this field. */
  private final String probe;

  CronPosition(ChronoField field, String probe) {
    this.field = field;
    this.probe = probe;
  }

  /** Converts a field that Spring has accepted to the server's notation. */
  String convert(String list) {
    return list.equals("?")
        ? list
        : Arrays.stream(list.split(",", -1)).map(this::element).collect(Collectors.joining(","));
  }

  private String element(String element) {
    String text = element.toUpperCase(Locale.ROOT);
    if (this == DAY_OF_MONTH && (text.contains("L") || text.contains("W"))) {
      require(
          RELATIVE_DATE.matcher(text).matches(),
          element,
          "L, LW, L-1 to L-27 or 1W to 27W, which exist in every month");
      return element;
    }
    if (this == DAY_OF_WEEK && (text.contains("L") || text.contains("#"))) {
      require(RELATIVE_WEEKDAY.matcher(text).matches(), element, "a day with L or with #1 to #5");
      return element;
    }
    require(
        this != DAY_OF_WEEK || !SUNDAY_TO_SUNDAY.matcher(text).matches(),
        element,
        "SUN for Sundays, or * for every day");
    return isPlain(text) ? element : String.join(",", matches(element));
  }

  private boolean isPlain(String element) {
    Matcher plain = PLAIN.matcher(element);
    return plain.matches()
        && (plain.group("step") == null
            || Integer.parseInt(plain.group("step")) <= field.range().getMaximum());
  }

  private static void require(boolean isSupported, String element, String expected) {
    if (!isSupported) {
      throw new IllegalArgumentException("instead of " + element + ", expected " + expected);
    }
  }

  /** Returns the values that an element matches in Spring. */
  List<String> matches(String element) {
    CronExpression expression = CronExpression.parse(probe.replace("%s", element));
    return LongStream.rangeClosed(field.range().getMinimum(), field.range().getMaximum())
        .filter(value -> {
          LocalDateTime time = ORIGIN.with(field, value);
          return time.equals(expression.next(time.minusSeconds(1)));
        })
        .mapToObj(Long::toString)
        .toList();
  }
}
