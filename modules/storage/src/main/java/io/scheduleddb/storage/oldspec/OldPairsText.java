package io.scheduleddb.storage.oldspec;

import io.scheduleddb.api.Invariant;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Parses the string pairs in a column of `old_spec`, one pair per line. A backslash escapes a
/// character that would otherwise end a name or a line.
final class OldPairsText {
  static final String HEADERS = ": ";
  static final String LABELS = "=";

  private OldPairsText() {}

  /// Passes each pair of a column to `pair`, in order.
  static void read(@Nullable String column, String separator, BiConsumer<String, String> pair) {
    if (column != null) {
      for (String line : column.split("\n")) {
        readLine(line, separator, pair);
      }
    }
  }

  private static void readLine(String line, String separator, BiConsumer<String, String> pair) {
    int end = 0;
    while (end < line.length() && line.charAt(end) != separator.charAt(0)) {
      end += line.charAt(end) == '\\' ? 2 : 1;
    }
    Invariant.check(end < line.length(), "line without separator", line);
    String value = line.substring(end + separator.length());
    pair.accept(unescape(line.substring(0, end)), unescape(value));
  }

  private static String unescape(String text) {
    if (text.indexOf('\\') < 0) {
      return text;
    }
    StringBuilder plain = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\') {
        char escaped = text.charAt(++i);
        plain.append(escaped == 'n' ? '\n' : escaped);
      } else {
        plain.append(c);
      }
    }
    return plain.toString();
  }
}
