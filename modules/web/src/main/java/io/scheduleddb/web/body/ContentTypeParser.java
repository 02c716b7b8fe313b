package io.scheduleddb.web.body;

import java.util.Arrays;
import java.util.Locale;

/// Parses `Content-Type`.
final class ContentTypeParser {
  private ContentTypeParser() {}

  /// Returns whether the header specifies `type` in UTF-8. Parameters other than `charset` are
  /// ignored, since they have no meaning for the supported types.
  static boolean isOf(String type, String header) {
    if (header.equals(type)) {
      return true;
    }
    String[] parts = header.toLowerCase(Locale.ROOT).split(";");
    return parts.length > 0
        && parts[0].strip().equals(type)
        && Arrays.stream(parts, 1, parts.length)
            .map(String::strip)
            .allMatch(ContentTypeParser::fits);
  }

  private static boolean fits(String parameter) {
    if (!parameter.startsWith("charset")) {
      return true;
    }
    String set = parameter.substring(parameter.indexOf('=') + 1).replace("\"", "").strip();
    return set.equals("utf-8") || set.equals("utf8") || set.equals("us-ascii");
  }
}
