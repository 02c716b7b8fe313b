package io.scheduleddb.api.access;

/// Whether clients need an API key.
public enum AccessMode {
  /// No key is required, except to manage keys.
  OFF,
  /// Requests without a key are accepted and counted.
  OPTIONAL,
  /// Every request requires a key.
  REQUIRED
}
