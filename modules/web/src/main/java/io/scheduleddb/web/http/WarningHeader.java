package io.scheduleddb.web.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Builds the `Warning` header of a response, in the form that Kubernetes uses.
final class WarningHeader {
  /// Proxies reject large response headers; nginx allows 4 KiB in total by default.
  private static final int MAX_TOTAL_CHARS = 2_500;

  private static final int MAX_TEXT_CHARS = 600;
  private static final int OVERHEAD_CHARS = "Warning: 299 - \"\"\r\n".length();

  /// Released clients don't understand escapes, so a text has no character that needs one.
  private static final Pattern UNPRINTABLE = Pattern.compile("[^ -~]|\\\\");

  private static final String OMITTED = "further warnings were omitted: ";
  private static final Pattern OMISSION = Pattern.compile(OMITTED + "(\\d{1,9})");

  private WarningHeader() {}

  /// Returns a header with one value for each distinct text that fits, and one that counts the
  /// others. That includes those that an earlier header among `texts` has counted.
  static Header of(List<String> texts) {
    Set<String> distinct = new LinkedHashSet<>();
    int omitted = 0;
    for (String text : texts) {
      Matcher omission = OMISSION.matcher(text);
      if (omission.matches()) {
        omitted += Integer.parseInt(omission.group(1));
      } else {
        distinct.add(text);
      }
    }
    List<String> values = new ArrayList<>();
    int total = 0;
    for (String text : distinct) {
      total += Math.min(text.length(), MAX_TEXT_CHARS) + OVERHEAD_CHARS;
      if (total > MAX_TOTAL_CHARS) {
        omitted += distinct.size() - values.size();
        break;
      }
      values.add(value(text));
    }
    if (omitted > 0) {
      values.add(value(OMITTED + omitted));
    }
    return HeaderValues.create(HeaderNames.WARNING, values);
  }

  /// Returns the texts of a header that [#of] has built.
  static List<String> texts(Header header) {
    return header.allValues().stream()
        .map(value -> value.substring(value.indexOf('"') + 1, value.length() - 1))
        .toList();
  }

  private static String value(String text) {
    String shown =
        text.length() > MAX_TEXT_CHARS ? text.substring(0, MAX_TEXT_CHARS - 3) + "..." : text;
    return "299 - \"" + UNPRINTABLE.matcher(shown).replaceAll("?").replace('"', '\'') + "\"";
  }
}
