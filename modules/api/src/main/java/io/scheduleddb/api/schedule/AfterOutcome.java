package io.scheduleddb.api.schedule;

import java.util.Locale;

/// Which outcomes of its predecessors a dependent job requires.
public enum AfterOutcome {
  /// All of them completed.
  COMPLETED,
  /// At least one of them failed, timed out or ended as unknown.
  FAILED,
  /// All of them ended.
  ANY,
  /// Like [#FAILED], for all jobs upstream: the predecessors, their predecessors, and so on.
  UPSTREAM_FAILED;

  /// Returns whether a job with this requirement is needed only after a failure.
  public boolean isFailure() {
    return this == FAILED || this == UPSTREAM_FAILED;
  }

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
