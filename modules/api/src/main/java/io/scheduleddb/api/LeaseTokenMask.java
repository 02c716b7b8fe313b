package io.scheduleddb.api;

import java.util.regex.Pattern;

/// Hides lease tokens in text that is logged, traced or stored. A token is all that is needed to
/// report on a lease, and its holder may repeat it anywhere, such as in an error message.
public final class LeaseTokenMask {
  /// The start of every lease token. The rest is URL-safe Base64.
  public static final String PREFIX = "sdbl_";

  /// Tokens are longer than this minimum, which spares most names that merely have the prefix.
  private static final Pattern TOKEN = Pattern.compile(PREFIX + "[A-Za-z0-9_-]{16,}+");

  private LeaseTokenMask() {}

  /// Returns `text` with every token masked.
  public static String mask(String text) {
    return text.contains(PREFIX) ? TOKEN.matcher(text).replaceAll(PREFIX + "********") : text;
  }
}
