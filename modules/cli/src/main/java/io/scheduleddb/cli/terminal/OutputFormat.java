package io.scheduleddb.cli.terminal;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The formats in which results can be printed.
public enum OutputFormat {
  /// A human-readable table.
  TABLE,
  /// A table with additional columns.
  WIDE,
  /// A single JSON document.
  JSON,
  /// One JSON document per line, printed as it arrives.
  JSONL,
  /// A single YAML document, which `apply` accepts.
  YAML,
  /// One ID per line, as input for other commands.
  NAME;

  /// All format names, for help and error messages.
  public static final String ALL =
      Arrays.stream(values()).map(OutputFormat::word).collect(Collectors.joining("|"));

  /// Parses the value of `-o`. Null selects the table format.
  public static OutputFormat of(@Nullable String word) {
    if (word == null) {
      return TABLE;
    }
    return Arrays.stream(values())
        .filter(each -> each.word().equals(word))
        .findFirst()
        .orElseThrow(() -> CliException.usage("-o: \"" + word + "\" must be one of " + ALL));
  }

  /// Returns whether this is a table format.
  public boolean isTable() {
    return this == TABLE || this == WIDE;
  }

  private String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
