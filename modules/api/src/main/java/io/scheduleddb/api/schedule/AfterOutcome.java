package io.scheduleddb.api.schedule;

import java.util.Locale;

/// Which outcomes of its predecessors a dependent job requires.
public enum AfterOutcome {
  /// All of them completed.
  COMPLETED,
  /// At least one of them failed, timed out or ended as unknown.
  FAILED,
  /// All of them ended.
  ANY;

  /// Returns the name used in the API.
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
