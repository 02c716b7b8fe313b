package io.scheduleddb.api.schedule;

import io.scheduleddb.api.ProblemException;
import org.jspecify.annotations.Nullable;

/// The content of an iCalendar file (RFC 5545).
public interface ImportedCalendar {
  /// Returns the calendar's display name, or null if it has none.
  @Nullable String name();

  /// Returns the times that the events exclude.
  Exclusions exclusions();

  /// Rewrites an error about the result of [#exclusions] so that it names the offending line of the
  /// file.
  ProblemException withLineNumber(ProblemException refusal);
}
