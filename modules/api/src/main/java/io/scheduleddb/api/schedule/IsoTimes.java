package io.scheduleddb.api.schedule;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/// Parses the usual forms of stored dates and times without `DateTimeFormatter`, which is many
/// times slower. Speed matters because a calendar can have tens of thousands of dates. All other
/// forms go to the JDK's parser.
final class IsoTimes {
  private static final String DATE = "0000-00-00";
  private static final String MINUTES = "0000-00-00T00:00";
  private static final String SECONDS = "0000-00-00T00:00:00";
  private static final String INSTANT = "0000-00-00T00:00:00Z";

  private IsoTimes() {}

  static LocalDate date(String text) {
    return hasForm(text, DATE) ? leadingDate(text) : LocalDate.parse(text);
  }

  static LocalDateTime dateTime(String text) {
    return hasForm(text, MINUTES) || hasForm(text, SECONDS)
        ? leadingDateTime(text)
        : LocalDateTime.parse(text);
  }

  static Instant instant(String text) {
    return hasForm(text, INSTANT)
        ? leadingDateTime(text).toInstant(ZoneOffset.UTC)
        : Instant.parse(text);
  }

  private static LocalDate leadingDate(String text) {
    return LocalDate.of(100 * pair(text, 0) + pair(text, 2), pair(text, 5), pair(text, 8));
  }

  private static LocalDateTime leadingDateTime(String text) {
    int second = text.length() > MINUTES.length() ? pair(text, 17) : 0;
    return leadingDate(text).atTime(pair(text, 11), pair(text, 14), second);
  }

  private static int pair(String text, int index) {
    return 10 * (text.charAt(index) - '0') + (text.charAt(index + 1) - '0');
  }

  /// Returns whether `text` equals `form`, in which `0` stands for any digit.
  private static boolean hasForm(String text, String form) {
    boolean matches = text.length() == form.length();
    for (int i = 0; matches && i < form.length(); i++) {
      char found = text.charAt(i);
      matches = form.charAt(i) == '0' ? found >= '0' && found <= '9' : found == form.charAt(i);
    }
    return matches;
  }
}
