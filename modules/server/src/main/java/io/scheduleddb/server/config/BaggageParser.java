package io.scheduleddb.server.config;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses a setting in the W3C Baggage format: `name=value,name=value`.
final class BaggageParser {
  static final String SHAPE = "name=value,name=value, with other characters percent-encoded";

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~/-]{1,255}");
  private static final Pattern VALUE = Pattern.compile("([!-~&&[^%,]]| |%[0-9A-Fa-f]{2})*");

  private BaggageParser() {}

  /// Returns the values by name, or null if the text is malformed or repeats a name.
  static @Nullable Map<String, String> read(String text) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String pair : text.split(",", -1)) {
      int equals = pair.indexOf('=');
      String name = equals < 0 ? "" : pair.substring(0, equals).strip();
      String value = pair.substring(equals + 1).strip();
      boolean understood = NAME.matcher(name).matches() && VALUE.matcher(value).matches();
      if (!understood || values.put(name, decoded(value)) != null) {
        return null;
      }
    }
    return values;
  }

  /// Decodes percent-encoding. A plus sign is literal, not a space.
  private static String decoded(String value) {
    return URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8);
  }
}
