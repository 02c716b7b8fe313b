package io.scheduleddb.testkit.model;

import org.jspecify.annotations.Nullable;

/// The job that a bulk action selected. It travels in the reason of the action's command, so that a
/// checker can compare it with the job that the command reached.
public record BulkSelection(long number, long revision) {
  private static final String PREFIX = "bulk ";

  public String reason() {
    return PREFIX + number + " " + revision;
  }

  /// Returns null for the reason of a command that isn't part of a bulk action.
  public static @Nullable BulkSelection parse(@Nullable String reason) {
    if (reason == null || !reason.startsWith(PREFIX)) {
      return null;
    }
    String[] words = reason.split(" ", -1);
    return new BulkSelection(Long.parseLong(words[1]), Long.parseLong(words[2]));
  }
}
