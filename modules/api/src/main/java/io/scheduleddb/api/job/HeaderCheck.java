package io.scheduleddb.api.job;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Validates the request headers that users configure. If a check fails, it throws an
/// `IllegalArgumentException`. The message has no subject ("is a reserved header"), so that the
/// caller can put the header's name in front. The message never quotes the header's value.
public final class HeaderCheck {
  public static final int MAX_NAME_CHARACTERS = 128;
  public static final int MAX_VALUE_BYTES = 4096;

  /// The error message for a masked value that the client copied from an API response.
  public static final String MASKED =
      "is masked: send the real value, or leave it out of a PATCH to keep it";

  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");

  /// Hop-by-hop headers, and headers that the scheduler sets on each call.
  private static final Set<String> RESERVED =
      Set.of(
          "host",
          "content-length",
          "transfer-encoding",
          "connection",
          "upgrade",
          "te",
          "trailer",
          "keep-alive",
          "expect",
          "idempotency-key",
          "traceparent",
          "tracestate");

  private static final List<String> RESERVED_PREFIXES = List.of("proxy-", "webhook-", "scheduled-");

  private HeaderCheck() {}

  /// Checks that a name is a token (RFC 9110 §5.6.2) and isn't reserved.
  public static void name(String name) {
    if (name.length() > MAX_NAME_CHARACTERS || !TOKEN.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "must be a valid header name of at most " + MAX_NAME_CHARACTERS + " characters");
    }
    String lower = name.toLowerCase(Locale.ROOT);
    if (RESERVED.contains(lower) || RESERVED_PREFIXES.stream().anyMatch(lower::startsWith)) {
      throw new IllegalArgumentException("is a reserved header and can't be set");
    }
  }

  /// Checks that a value can be sent unchanged.
  public static void value(String value) {
    if (value.equals(Target.Header.MASK)) {
      throw new IllegalArgumentException(MASKED);
    }
    if (value.getBytes(StandardCharsets.UTF_8).length > MAX_VALUE_BYTES) {
      throw new IllegalArgumentException("must be at most " + MAX_VALUE_BYTES + " bytes");
    }
    if (!value.chars().allMatch(c -> (c >= ' ' && c != 0x7f && c <= 0xff) || c == '\t')) {
      throw new IllegalArgumentException("contains a character that is not allowed in a header");
    }
    if (!value.equals(value.strip())) {
      throw new IllegalArgumentException("must not begin or end with whitespace");
    }
  }
}
