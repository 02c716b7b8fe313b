package io.scheduleddb.outbox;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a duration in any of the server's notations. It is more lenient than the server about
 * separators.
 */
final class Durations {
  private static final int MAX_LENGTH = 64;
  private static final String NUMBER = "(\\d{1,9}(?:\\.\\d{1,9})?)";

  /** The groups of each notation are weeks, days, hours, minutes, seconds and milliseconds. */
  private static final List<Pattern> NOTATIONS =
      List.of(
          Pattern.compile(
              Stream.of(
                      "w|weeks?",
                      "d|days?",
                      "h|hrs?|hours?",
                      "m|mins?|minutes?",
                      "s|secs?|seconds?",
                      "ms|msecs?|millis|milliseconds?")
                  .map(unit -> "(?:" + NUMBER + " *(?:" + unit + ")(?:[ ,]|and)*)?")
                  .collect(Collectors.joining("", "(?!\\d+ *M$)(?i)(?=\\d)", ""))),
          Pattern.compile(
              "(?i)P(?=T?\\d)(?:#W)?(?:#D)?(?:T(?:#H)?(?:#M)?(?:#S)?)?".replace("#", NUMBER)),
          Pattern.compile("(\\d){0}(?:(\\d{1,7})(?:\\.| days?, ))?(\\d\\d?):([0-5]\\d):" + NUMBER));

  private static final long[] UNIT_MS = {604_800_000, 86_400_000, 3_600_000, 60_000, 1000, 1};

  private Durations() {}

  /** Returns the duration, or null if the value isn't one. */
  static @Nullable Duration parse(@Nullable Object value) {
    String text = String.valueOf(value).strip();
    try {
      return text.length() > MAX_LENGTH ? null : Duration.parse(text);
    } catch (DateTimeParseException otherNotation) {
      return NOTATIONS.stream()
          .map(notation -> notation.matcher(text))
          .filter(Matcher::matches)
          .findFirst()
          .map(Durations::sum)
          .orElse(null);
    }
  }

  private static Duration sum(Matcher parts) {
    BigDecimal millis = BigDecimal.ZERO;
    for (int i = 0; i < parts.groupCount(); i++) {
      String number = parts.group(i + 1);
      if (number != null) {
        millis = millis.add(new BigDecimal(number).multiply(BigDecimal.valueOf(UNIT_MS[i])));
      }
    }
    return Duration.ofMillis(millis.longValue())
        .plusNanos(millis.remainder(BigDecimal.ONE).movePointRight(6).longValue());
  }
}
