package io.scheduleddb.api.job;

import java.util.Locale;

/// How an occurrence ended. Every occurrence gets exactly one outcome.
public enum Outcome {
  /// The receiver responded with 2xx.
  COMPLETED,
  /// The last attempt failed.
  FAILED,
  /// The last attempt timed out.
  TIMEOUT,
  /// Cancelled before an attempt succeeded.
  CANCELLED,
  /// Not delivered because an earlier occurrence was still open.
  SKIPPED,
  /// Not delivered because of the misfire policy.
  MISSED,
  /// An at-most-once call may or may not have been made, because of a crash between the grant and
  /// the recording of its result.
  UNKNOWN;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
