package io.scheduleddb.api.job;

import org.jspecify.annotations.Nullable;

/// Who chose a job's ID, which determines for how long a request can create that ID again.
///
/// The store keeps the origin as a prefix of the job's fingerprint. A replacement stores a new
/// fingerprint, and so makes the ID the caller's.
public enum IdOrigin {
  /// The caller, who may repeat the request at any time.
  CALLER,
  /// The server. No repeated request has the ID.
  SERVER,
  /// A client library, which repeats the request for at most a minute, or an outbox that has
  /// confirmed the request.
  LIBRARY;

  /// Begins the stored fingerprint of a job with a generated ID.
  public static final String GENERATED = "~";

  /// Returns the fingerprint to store for a request.
  public @Nullable String stored(@Nullable String fingerprint) {
    return switch (this) {
      case CALLER -> fingerprint;
      case SERVER -> GENERATED;
      case LIBRARY -> GENERATED + fingerprint;
    };
  }

  /// Returns the origin that a result of [#stored] records.
  public static IdOrigin of(@Nullable String stored) {
    return stored == null || !stored.startsWith(GENERATED)
        ? CALLER
        : stored.equals(GENERATED) ? SERVER : LIBRARY;
  }
}
