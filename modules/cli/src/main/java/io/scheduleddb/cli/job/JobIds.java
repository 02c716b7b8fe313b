package io.scheduleddb.cli.job;

/// Parses job IDs on the command line.
final class JobIds {
  private JobIds() {}

  /// Returns the ID in `id`, `job/id` or `jobs/id`. Commands print jobs with such a prefix.
  static String of(String word) {
    return word.replaceFirst("^jobs?/", "");
  }
}
