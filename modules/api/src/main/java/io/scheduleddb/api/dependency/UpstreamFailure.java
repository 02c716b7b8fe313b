package io.scheduleddb.api.dependency;

/// The failure of a job on which another job depends, directly or indirectly.
///
/// @param job the failed job's ID without its namespace
public record UpstreamFailure(String job, String error) {
  /// Parses the result of [#text].
  public static UpstreamFailure parse(String text) {
    int end = text.indexOf(' ');
    return new UpstreamFailure(text.substring(0, end), text.substring(end + 1));
  }

  /// Returns the stored form.
  public String text() {
    return job + " " + error;
  }
}
