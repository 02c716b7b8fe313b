package io.scheduleddb.delivery;

/// Decodes JSON string literals.
final class JsonStringParser {
  private static final String ESCAPES = "\"\\/bfnrt";
  private static final String MEANINGS = "\"\\/\b\f\n\r\t";

  private JsonStringParser() {}

  /// Decodes one quoted string, which must already have been validated, as a payload is when its
  /// job is stored.
  static String text(String json) {
    int end = json.lastIndexOf('"');
    StringBuilder text = new StringBuilder(end);
    for (int i = 1; i < end; i++) {
      char c = json.charAt(i);
      if (c == '\\') {
        i++;
        int escape = ESCAPES.indexOf(json.charAt(i));
        if (escape >= 0) {
          c = MEANINGS.charAt(escape);
        } else {
          c = (char) Integer.parseInt(json, i + 1, i + 5, 16);
          i += 4;
        }
      }
      text.append(c);
    }
    return text.toString();
  }
}
