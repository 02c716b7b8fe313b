package io.scheduleddb.cli.terminal;

/// Formats counts with their nouns.
public final class CountText {
  private CountText() {}

  /// Returns a text such as `1 job` or `2 jobs`.
  ///
  /// @param noun a singular noun whose plural adds an `s`
  public static String of(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
