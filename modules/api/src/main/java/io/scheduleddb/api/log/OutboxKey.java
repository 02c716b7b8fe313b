package io.scheduleddb.api.log;

import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The contents of an [outbox's idempotency key][IdempotencyKey#isOfOutbox].
///
/// @param written when the row was written, on the application's clock
/// @param writer identifies the process that wrote the row
public record OutboxKey(Instant written, String writer) {
  private static final Pattern FORMAT =
      Pattern.compile(
          Pattern.quote(IdempotencyKey.OUTBOX_PREFIX) + "([0-9a-f]{11})([0-9a-f]{7})[0-9a-f]{7}");

  /// Returns the contents of a key, or null if it has another format.
  public static @Nullable OutboxKey parse(@Nullable String key) {
    if (key == null || !IdempotencyKey.isOfOutbox(key)) {
      return null;
    }
    Matcher parts = FORMAT.matcher(IdempotencyKey.local(key));
    return parts.matches()
        ? new OutboxKey(Instant.ofEpochMilli(Long.parseLong(parts.group(1), 16)), parts.group(2))
        : null;
  }
}
