package io.scheduleddb.api.lease;

import java.util.Locale;

/// Why the holder of a lease should stop working.
public enum StopReason {
  /// The execution or its job was cancelled.
  CANCELLED,
  /// A later execution replaces this one, under `overlap_policy: replace`.
  REPLACED;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
