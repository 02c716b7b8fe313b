package io.scheduleddb.api.log;

import io.scheduleddb.api.NamespaceName;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Identifies a repeated request.
///
/// @param value the client's key, which is bound to one request for its [#lifetime], across
///   failovers
/// @param fingerprint a digest of the request's path and body; reusing the key with a different
///   fingerprint is rejected
public record IdempotencyKey(String value, String fingerprint) {
  /// How long a caller's key is honored.
  public static final Duration RETENTION = Duration.ofHours(24);

  /// How long a request may still be on its way after its client has stopped retrying.
  public static final Duration MAX_DELAY = Duration.ofMinutes(10);

  public static final String OUTBOX_PREFIX = "sdb-outbox.";

  /// A key that a client library has generated states for how many seconds it is retried. To older
  /// nodes, it is an ordinary key.
  private static final Pattern GENERATED = Pattern.compile("sdb-retry\\.(\\d{1,5})s\\.");

  /// Returns how long a stored key is honored.
  public static Duration lifetime(String value) {
    Matcher generated = GENERATED.matcher(local(value));
    Duration needed =
        generated.lookingAt()
            ? MAX_DELAY.plusSeconds(Long.parseLong(generated.group(1)))
            : RETENTION;
    return needed.compareTo(RETENTION) < 0 ? needed : RETENTION;
  }

  public static boolean isGenerated(String value) {
    return GENERATED.matcher(local(value)).lookingAt();
  }

  /// Returns whether a key states that its job's ID was generated for this request, which may be
  /// repeated until it is [confirmed][HistoryCommand.ConfirmCreates].
  public static boolean isOfOutbox(@Nullable String value) {
    return value != null && local(value).startsWith(OUTBOX_PREFIX);
  }

  /// Returns the client's part of a stored key, which follows the namespace and a double quote.
  public static String local(String value) {
    return value.substring(value.indexOf('"') + 1);
  }

  public static NamespaceName namespace(String value) {
    int end = value.indexOf('"');
    return end < 0 ? NamespaceName.DEFAULT : new NamespaceName(value.substring(0, end));
  }
}
