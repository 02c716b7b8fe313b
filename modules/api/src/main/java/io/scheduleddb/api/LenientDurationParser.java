package io.scheduleddb.api;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses durations written in words (`90 minutes`, `1 hour 30 min`), with fractions (`1.5h`,
/// `PT1.5H`), or in the formats of .NET and Python (`01:30:00`, `1.06:00:00`).
final class LenientDurationParser {
  private static final String NUMBER = "(\\d{1,9}(?:\\.\\d{1,9})?)";

  /// Matches units in descending order, each at most once.
  private static final Pattern WORDS =
      Pattern.compile(
          part("w|weeks?")
              + part("d|days?")
              + part("h|hrs?|hours?")
              + part("m|mins?|minutes?")
              + part("s|secs?|seconds?")
              + part("ms|msecs?|millis|milliseconds?"),
          Pattern.CASE_INSENSITIVE);

  private static final Pattern ISO =
      Pattern.compile(
          "P(?:%1$sW)?(?:%1$sD)?(?:T(?:%1$sH)?(?:%1$sM)?(?:%1$sS)?)?".formatted(NUMBER),
          Pattern.CASE_INSENSITIVE);

  /// Requires hours, minutes and seconds, because `01:30` is ambiguous.
  private static final Pattern CLOCK =
      Pattern.compile(
          "()(?:(\\d{1,7})(?:\\.| days?, ))?(\\d{1,2}):([0-5]\\d):([0-5]\\d(?:\\.\\d{1,9})?)");

  /// Matches a number with an uppercase `M`, which is rejected because it could mean minutes or
  /// months.
  private static final Pattern AMBIGUOUS = Pattern.compile("\\d+ *M");

  private static final List<BigDecimal> SECONDS =
      List.of(
          BigDecimal.valueOf(604_800),
          BigDecimal.valueOf(86_400),
          BigDecimal.valueOf(3_600),
          BigDecimal.valueOf(60),
          BigDecimal.ONE,
          new BigDecimal("0.001"));

  private static final BigDecimal NANOS = BigDecimal.valueOf(1_000_000_000);

  private LenientDurationParser() {}

  /// Returns the pattern for an optional number with one of `units` and a trailing separator.
  private static String part(String units) {
    return "(?:" + NUMBER + " *(?:" + units + ")(?![a-z])(?: *(?:,|and )? *(?=\\d))?)?";
  }

  static @Nullable Duration parse(String text) {
    if (text.length() < 2 || AMBIGUOUS.matcher(text).matches()) {
      return null;
    }
    for (Pattern pattern : List.of(WORDS, ISO, CLOCK)) {
      Matcher parts = pattern.matcher(text);
      if (parts.matches()) {
        return sum(parts);
      }
    }
    return null;
  }

  private static @Nullable Duration sum(Matcher parts) {
    BigDecimal sum = null;
    for (int i = 0; i < parts.groupCount(); i++) {
      String number = parts.group(i + 1);
      if (number != null && !number.isEmpty()) {
        BigDecimal seconds = new BigDecimal(number).multiply(SECONDS.get(i));
        sum = sum == null ? seconds : sum.add(seconds);
      }
    }
    if (sum == null || sum.stripTrailingZeros().scale() > 9) {
      return null;
    }
    return Duration.ofSeconds(sum.longValue(), sum.movePointRight(9).remainder(NANOS).longValue());
  }
}
