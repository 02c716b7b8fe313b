package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How the source scheduler retries a failure. The backoff doubles from `initial` up to `max`.
///
/// @param attempts the number of attempts, including the first
/// @param on the failures to retry, as in `retry.on`
/// @param maxAge the time after which no retry starts, or null
public record Retries(
    long attempts, Duration initial, Duration max, List<String> on, @Nullable Duration maxAge) {
  public static final Retries NONE = new Retries(1, Duration.ZERO, Duration.ZERO, List.of(), null);

  /// The failures in which the receiver didn't respond.
  public static final List<String> NO_RESPONSE =
      List.of("timeout", "connection_error", "dns_error", "tls_error", "unknown");

  /// All failures except redirects.
  public static final List<String> ERRORS =
      Stream.concat(NO_RESPONSE.stream(), Stream.of("4xx", "5xx")).toList();

  /// The failures after which a command hasn't started or has exited with an error. After a
  /// timeout, it may still be running.
  public static final List<String> COMMAND_FAILURES =
      List.of("connection_error", "dns_error", "tls_error", "5xx");

  static final int MAX_ATTEMPTS = 100;

  private static final Duration MAX_BACKOFF = Duration.ofHours(24);
  private static final Duration MAX_AGE = Duration.ofDays(3_650);

  public Retries {
    on = List.copyOf(on);
  }

  /// Returns the same policy for a command that a worker runs.
  Retries forWorker() {
    return new Retries(attempts, initial, max, List.of("work_failed", "lease_expired"), maxAge);
  }

  JsonObject toJson() {
    JsonObjectBuilder retry =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add("max_attempts", Math.min(attempts, MAX_ATTEMPTS));
    if (attempts > 1) {
      // A maximum that no backoff reaches would cause a warning.
      Duration longest = initial;
      for (int i = 2; i < Math.min(attempts, MAX_ATTEMPTS) && longest.compareTo(max) < 0; i++) {
        longest = longest.multipliedBy(2);
      }
      retry
          .add("initial_backoff", limited(initial, MAX_BACKOFF))
          .add("multiplier", 2)
          .add("max_backoff", limited(longest.compareTo(max) < 0 ? longest : max, MAX_BACKOFF))
          .add("jitter", "none")
          .add("until_next_execution", false)
          .add("on", JsonDocuments.JSON.createArrayBuilder(on));
      if (maxAge != null) {
        retry.add("max_age", limited(maxAge, MAX_AGE));
      }
    }
    return retry.build();
  }

  private static String limited(Duration duration, Duration limit) {
    return SourceTimes.text(duration.compareTo(limit) > 0 ? limit : duration);
  }
}
