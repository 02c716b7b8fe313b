package io.scheduleddb.cli.terminal;

import io.scheduleddb.api.DurationParser;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;

/// Formats times and durations for display.
public final class TimeText {
  private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");

  private TimeText() {}

  /// Formats an instant in `zone`, or returns a dash for null.
  public static String local(@Nullable Instant at, ZoneId zone) {
    return at == null ? "-" : LOCAL.format(at.atZone(zone));
  }

  /// Formats the time until an instant, such as `4d9h`, `3h20m` or `12s`. Returns `now` if it has
  /// passed, and a dash for null.
  public static String until(Instant now, @Nullable Instant at) {
    if (at == null) {
      return "-";
    }
    return at.isAfter(now) ? span(Duration.between(now, at)) : "now";
  }

  /// Formats the time since an instant, or returns a dash for null.
  public static String since(Instant now, @Nullable Instant at) {
    if (at == null) {
      return "-";
    }
    return span(at.isAfter(now) ? Duration.ZERO : Duration.between(at, now));
  }

  /// Formats a duration in its two largest units.
  public static String span(Duration duration) {
    if (duration.toDays() > 0) {
      return duration.toDays() + "d" + part(duration.toHoursPart(), "h");
    }
    if (duration.toHours() > 0) {
      return duration.toHours() + "h" + part(duration.toMinutesPart(), "m");
    }
    return duration.toMinutes() > 0
        ? duration.toMinutes() + "m" + part(duration.toSecondsPart(), "s")
        : duration.toSeconds() + "s";
  }

  private static String part(int count, String unit) {
    return count == 0 ? "" : count + unit;
  }

  /// Formats milliseconds, such as `85ms`, `1.2s` or `3m5s`.
  public static String milliseconds(long count) {
    if (count < 1_000) {
      return count + "ms";
    }
    return count < 60_000
        ? "%d.%ds".formatted(count / 1_000, count % 1_000 / 100)
        : span(Duration.ofMillis(count));
  }

  /// Shortens an ISO 8601 duration, such as `PT15M` to `15m`. Returns the text unchanged if it is
  /// invalid or the short form would lose precision.
  public static String brief(String iso) {
    Duration duration = DurationParser.parse(iso);
    if (duration == null) {
      return iso;
    }
    String brief = span(duration);
    return duration.equals(DurationParser.parse(brief)) ? brief : iso;
  }
}
