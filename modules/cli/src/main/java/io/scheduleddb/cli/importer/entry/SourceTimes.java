package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses the times, zones and durations of other schedulers, and formats durations for jobs.
public final class SourceTimes {
  private static final Pattern GO_PART =
      Pattern.compile("\\G(\\d{1,9}(?:\\.\\d{0,9})?|\\.\\d{1,9})(ns|us|µs|ms|s|m|h)");

  private static final Map<String, Long> GO_NANOS =
      Map.of(
          "ns", 1L,
          "us", 1_000L,
          "µs", 1_000L,
          "ms", 1_000_000L,
          "s", 1_000_000_000L,
          "m", 60_000_000_000L,
          "h", 3_600_000_000_000L);

  /// IANA names that Java doesn't list.
  private static final Map<String, String> FIXED_ZONES =
      Map.of("EST", "-05:00", "MST", "-07:00", "HST", "-10:00");

  private SourceTimes() {}

  /// Parses an IANA time zone name, in any case, or an offset.
  public static ZoneId zone(String name) {
    String id =
        ZoneId.getAvailableZoneIds().stream().filter(name::equalsIgnoreCase).findAny().orElse(name);
    try {
      return ZoneId.of(id, FIXED_ZONES);
    } catch (DateTimeException e) {
      throw CliException.badData(
          "unknown time zone \"" + name + "\"; expected an IANA name such as Europe/Berlin");
    }
  }

  /// Parses an ISO 8601 time. One without an offset is in `zone`.
  public static Instant instant(String text, ZoneId zone) {
    String iso = text.strip().replace(' ', 'T');
    try {
      return iso.matches(".*T.*[Zz+-].*")
          ? OffsetDateTime.parse(iso).toInstant()
          : LocalDateTime.parse(iso).atZone(zone).toInstant();
    } catch (DateTimeException e) {
      throw CliException.badData(
          "\"" + text + "\" is not a valid time; expected one such as 2030-01-01T09:00:00Z");
    }
  }

  /// Parses a duration as Go writes it, such as `1h30m`.
  public static Duration goDuration(String text) {
    Matcher part = GO_PART.matcher(text);
    BigDecimal nanos = BigDecimal.ZERO;
    int end = 0;
    while (part.find()) {
      BigDecimal unit = BigDecimal.valueOf(GO_NANOS.getOrDefault(part.group(2), 0L));
      nanos = nanos.add(new BigDecimal(part.group(1)).multiply(unit));
      end = part.end();
    }
    boolean complete = text.equals("0") || (end > 0 && end == text.length());
    if (!complete || nanos.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw CliException.badData(
          "\"" + text + "\" is not a valid duration; expected one such as 1h30m");
    }
    return Duration.ofNanos(nanos.longValue());
  }

  /// Formats a duration in the largest unit, up to hours, that represents it exactly.
  public static String text(Duration duration) {
    long millis = duration.toMillis();
    if (millis % 1_000 != 0) {
      return millis + "ms";
    }
    if (millis == 0 || millis % 60_000 != 0) {
      return millis / 1_000 + "s";
    }
    return millis % 3_600_000 == 0 ? duration.toHours() + "h" : duration.toMinutes() + "m";
  }
}
