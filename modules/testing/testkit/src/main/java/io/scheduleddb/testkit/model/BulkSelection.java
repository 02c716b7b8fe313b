package io.scheduleddb.testkit.model;

import org.jspecify.annotations.Nullable;

/// The job number and revision of a job that a bulk action selected. Both are encoded in the
/// `reason` of the action's command, so that a checker can compare them with the job that the
/// command changed.
public record BulkSelection(long number, long revision) {
  private static final String PREFIX = "bulk ";

  public String reason() {
    return PREFIX + number + " " + revision;
  }

  /// Parses a command's reason. Returns null if the command isn't part of a bulk action.
  public static @Nullable BulkSelection parse(@Nullable String reason) {
    if (reason == null || !reason.startsWith(PREFIX)) {
      return null;
    }
    String[] words = reason.split(" ", -1);
    return new BulkSelection(Long.parseLong(words[1]), Long.parseLong(words[2]));
  }
}
