package io.scheduleddb.web.json;

import io.scheduleddb.api.ZoneParser;
import io.scheduleddb.api.schema.JobInterval;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Period;
import java.time.ZoneId;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a job's `interval`.
public final class IntervalParser {
  private static final Pattern MONTHS =
      Pattern.compile("(\\d{1,4}) *(months?|years?)", Pattern.CASE_INSENSITIVE);

  private static final Pattern DAYS =
      Pattern.compile("\\d+ *(d|days?|w|weeks?)", Pattern.CASE_INSENSITIVE);

  private IntervalParser() {}

  /// Returns whether `text` is a number of days or weeks in the short form, such as `2d`, and
  /// `zone` has offset transitions. The short form means elapsed time, but a user who sets such a
  /// zone may expect a fixed time of day.
  public static boolean isAmbiguous(String text, String zone) {
    ZoneId known = ZoneParser.parse(zone);
    boolean changes = known != null && !known.getRules().isFixedOffset();
    return changes && DAYS.matcher(text.strip()).matches();
  }

  /// Parses an interval. `PT…` and short forms such as `15m` are elapsed time. `P…` with years,
  /// months, weeks or days is calendar time, and so is `2 months`.
  public static JobInterval parse(String input) {
    String text = civil(input.strip());
    if (!text.startsWith("P") || text.startsWith("PT")) {
      Duration exact = TimeParser.duration(text);
      if (exact.toMillis() < 1_000) {
        throw new InvalidFieldException("must be at least one second");
      }
      return new JobInterval.Exact(exact);
    }
    try {
      Period period = Period.parse(text.length() > TimeParser.MAX_LENGTH ? "" : text);
      if (period.isZero() || period.isNegative()) {
        throw new InvalidFieldException("must be positive");
      }
      return new JobInterval.Civil(period);
    } catch (DateTimeException | ArithmeticException e) {
      throw new InvalidFieldException(
          TimeParser.SHAPE_OF_DURATION + "; days and hours can't be combined");
    }
  }

  /// Normalizes to ISO 8601: drops an all-zero date or time part (`P0DT1H`, `P1DT0H0M0S`) and
  /// converts months and years that are written as words.
  private static String civil(String text) {
    Matcher months = MONTHS.matcher(text);
    if (months.matches()) {
      return "P" + months.group(1) + months.group(2).substring(0, 1).toUpperCase(Locale.ROOT);
    }
    boolean iso = text.startsWith("P") || text.startsWith("p");
    String upper = iso ? text.toUpperCase(Locale.ROOT) : text;
    int time = upper.indexOf('T');
    if (!iso || time < 2) {
      return upper;
    }
    boolean noDays = !upper.substring(0, time).matches(".*[1-9].*");
    boolean noTime = !upper.substring(time).matches(".*[1-9].*");
    return noDays ? "P" + upper.substring(time) : noTime ? upper.substring(0, time) : upper;
  }
}
