package io.scheduleddb.api;

/// Validates the name of a queue, calendar or secret within its namespace. A name has 1 to 128
/// characters from `[A-Za-z0-9._~-]`, so it needs no escaping in paths, headers or JSON.
public final class ResourceName {
  /// The maximum length, in characters.
  public static final int MAX_LENGTH = 128;

  /// The pattern of a valid name, for error messages and the OpenAPI file.
  public static final String PATTERN = "[A-Za-z0-9._~-]{1,128}";

  private ResourceName() {}

  /// Returns whether `text` is a valid name.
  public static boolean isValid(String text) {
    if (text.isEmpty() || text.length() > MAX_LENGTH) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      if (!isAllowed(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /// Returns whether a character is allowed in a name. Uses plain comparisons, because a regex or a
  /// stream would noticeably slow down reading a job.
  private static boolean isAllowed(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= '0' && c <= '9')
        || (c >= 'A' && c <= 'Z')
        || c == '-'
        || c == '_'
        || c == '.'
        || c == '~';
  }
}
