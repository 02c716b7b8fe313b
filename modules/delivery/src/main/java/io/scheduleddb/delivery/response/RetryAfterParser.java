package io.scheduleddb.delivery.response;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Reads the `Retry-After` header: seconds, or a date (RFC 9110 §10.2.3).
final class RetryAfterParser {
  /// Prevents overflow when the delay is added to an instant. The retry policy applies its own cap.
  private static final Duration MAX_DELAY = Duration.ofDays(366);

  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,15}");

  private RetryAfterParser() {}

  /// Returns the delay relative to `now`, or null if `value` is invalid. A past date means no
  /// delay.
  static @Nullable Duration parse(String value, Instant now) {
    String text = value.strip();
    if (SECONDS.matcher(text).matches()) {
      return bounded(Duration.ofSeconds(Long.parseLong(text)));
    }
    try {
      ZonedDateTime date = ZonedDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME);
      return bounded(Duration.between(now, date.toInstant()));
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static Duration bounded(Duration wait) {
    return wait.isNegative() ? Duration.ZERO : wait.compareTo(MAX_DELAY) > 0 ? MAX_DELAY : wait;
  }
}
