package io.scheduleddb.api;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Parses time zones: case-insensitive IANA names, and offsets. The ID of a returned zone is always
/// accepted by [ZoneId#of(String)], so it is safe to store.
public final class ZoneParser {
  /// IANA names that Java omits. The first three map to fixed offsets.
  private static final Map<String, String> ALIASES =
      Map.of("EST", "-05:00", "MST", "-07:00", "HST", "-10:00", "ROC", "Asia/Taipei");

  private static final Map<String, String> ANY_CASE =
      ZoneId.getAvailableZoneIds().stream()
          .collect(Collectors.toMap(ZoneParser::folded, Function.identity()));

  private ZoneParser() {}

  /// Returns the zone, or null if `text` is not a known time zone.
  public static @Nullable ZoneId parse(String text) {
    ZoneId exact = known(text);
    if (exact != null) {
      return exact;
    }
    String name = text.strip();
    String listed = ANY_CASE.get(folded(name));
    if (listed != null) {
      return known(listed);
    }
    // Accept "utc+2", and a single-digit hour as in "GMT+5:30".
    return known(name.toUpperCase(Locale.ROOT).replaceFirst("(?<=[+-])(?=\\d:)", "0"));
  }

  /// Returns the name to store for a zone that was written as `text`. This is `text` itself if
  /// [ZoneId#of(String)] accepts it.
  public static String name(String text, ZoneId zone) {
    return known(text) != null && !ALIASES.containsKey(text) ? text : zone.getId();
  }

  private static @Nullable ZoneId known(String name) {
    try {
      return ZoneId.of(name, ALIASES);
    } catch (DateTimeException e) {
      return null;
    }
  }

  private static String folded(String name) {
    return name.toLowerCase(Locale.ROOT).replace(' ', '_');
  }

  /// Returns the error message for a name that [#parse] rejects.
  public static String rejectionReason(String text) {
    String name = text.strip();
    String unknown = "\"" + name + "\" is not an IANA time zone, such as Europe/Berlin";
    if (name.endsWith(" Time")) {
      return unknown + "; it looks like a Windows time zone name";
    }
    boolean abbreviation = name.length() < 5 && name.chars().allMatch(Character::isLetter);
    return abbreviation ? unknown + "; abbreviations are ambiguous" : unknown;
  }
}
