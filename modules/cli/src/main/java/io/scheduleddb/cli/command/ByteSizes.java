package io.scheduleddb.cli.command;

import io.scheduleddb.api.SizeParser;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.util.Locale;

/// Sizes in bytes on the command line and in tables.
final class ByteSizes {
  private static final String PREFIXES = "KMGT";

  private ByteSizes() {}

  /// Parses bytes with an optional decimal (`MB`) or binary (`MiB`, `Mi`) unit.
  static long parse(String option, String text) {
    Long bytes = SizeParser.parse(text);
    if (bytes == null) {
      throw CliException.usage(
          option + ": \"" + text + "\" must be " + SizeParser.SHAPE + ", or none");
    }
    return bytes;
  }

  /// Formats a field of a response, such as `1.5MiB`; empty if the field is missing.
  static String format(JsonObject response, String field) {
    if (!response.containsKey(field)) {
      return "";
    }
    long bytes = JsonFields.number(response, field);
    if (bytes < 1_024) {
      return bytes + "B";
    }
    int power = Math.min(PREFIXES.length(), (63 - Long.numberOfLeadingZeros(bytes)) / 10);
    String amount = String.format(Locale.ROOT, "%.1f", bytes / Math.pow(1_024, power));
    return amount.replace(".0", "") + PREFIXES.charAt(power - 1) + "iB";
  }
}
