package io.scheduleddb.cli.connection;

import org.jspecify.annotations.Nullable;

/// Authenticates requests with an API key or a signed-in user's ID token.
@FunctionalInterface
public interface Credentials {
  /// Returns the token for `Authorization: Bearer`, or null to send none.
  @Nullable String token();

  /// Replaces a rejected token, and returns whether a new one is available.
  default boolean renew() {
    return false;
  }

  /// Returns what the user can do about a rejection, or an empty string.
  default String advice() {
    return "Set SCHEDULED_DB_KEY or SCHEDULED_DB_KEY_FILE, or sign in with scheduled-db login";
  }
}
