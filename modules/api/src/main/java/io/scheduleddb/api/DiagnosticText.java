package io.scheduleddb.api;

import java.util.regex.Pattern;

/// Prepares a worker's errors, stack traces and logs for the history and for notifications.
///
/// The time is linear: each pattern has a literal start, and a failed match can't scan past the
/// next such start.
public final class DiagnosticText {
  private static final Pattern ANSI_SEQUENCE = Pattern.compile("\\e\\[[0-?]*+[ -/]*+[@-~]");

  /// The password extends to the last `@` of the authority, because it is often not encoded.
  private static final Pattern URL_PASSWORD = Pattern.compile("(://[^\\s/:\"]*+:)[^\\s/\"]+@");

  /// A short word without digits is prose, as in "Bearer token expired", unless it is in a header.
  private static final Pattern BEARER_TOKEN =
      Pattern.compile(
          "(authorization\\W{1,8}bearer ++|\\bbearer ++(?![a-z_-]{1,19}+\\.?+(?![\\w.~+/-])))[\\w.~+/|:%-]++=*+",
          Pattern.CASE_INSENSITIVE);

  private DiagnosticText() {}

  /// Removes ANSI color and cursor codes, and masks URL passwords, bearer tokens and lease tokens.
  public static String clean(String text) {
    String plain = LeaseTokenMask.mask(ANSI_SEQUENCE.matcher(text).replaceAll(""));
    return BEARER_TOKEN
        .matcher(URL_PASSWORD.matcher(plain).replaceAll("$1***@"))
        .replaceAll("$1***");
  }
}
