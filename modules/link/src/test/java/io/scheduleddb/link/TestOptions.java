package io.scheduleddb.link;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Creates options for tests that aren't about timeouts.
final class TestOptions {
  private TestOptions() {}

  /// Returns the default size limits, with timeouts that even a busy machine meets.
  static LinkOptions withLongTimeouts(@Nullable String token) {
    Duration timeout = Duration.ofMinutes(2);
    LinkOptions.Limits defaults = LinkOptions.Limits.DEFAULT;
    return new LinkOptions(
        token,
        new LinkOptions.Limits(
            timeout, timeout, timeout, timeout, defaults.documentBytes(), defaults.messageBytes()));
  }
}
