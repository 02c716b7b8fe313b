package io.scheduleddb.discovery;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Builds the errors for invalid discovery settings.
final class SetupValidator {
  private SetupValidator() {}

  /// Returns the value if it matches `shape`, and throws otherwise.
  static String checked(String setting, @Nullable String value, Pattern shape, String allowed) {
    if (value == null || !shape.matcher(value).matches()) {
      throw of(setting, value == null ? "" : value, allowed);
    }
    return value;
  }

  static IllegalArgumentException of(String setting, String value, String allowed) {
    return new IllegalArgumentException("%s: \"%s\" must be %s".formatted(setting, value, allowed));
  }
}
