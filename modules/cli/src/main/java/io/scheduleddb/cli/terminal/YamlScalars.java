package io.scheduleddb.cli.terminal;

import jakarta.json.JsonValue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Determines the type of an unquoted YAML value according to the core schema of YAML 1.2, except
/// that a number is never rewritten in a way that loses digits.
final class YamlScalars {
  private static final Pattern DECIMAL =
      Pattern.compile("(-?)(?=\\.?\\d)(0|[1-9]\\d*+)?(\\.\\d*+)?([eE][-+]?\\d++)?");

  private static final Pattern ANY_NUMBER =
      Pattern.compile(
          "[-+]?(\\.\\d++|\\d++(\\.\\d*+)?)([eE][-+]?\\d++)?|0o[0-7]++|0x\\p{XDigit}++"
              + "|[-+]?\\.(inf|Inf|INF)|\\.(nan|NaN|NAN)");

  private YamlScalars() {}

  /// Returns the value. If [#isNonJsonNumber] is true for the text, the value is a string.
  static JsonValue value(String text) {
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> JsonValue.NULL;
      case "true", "True", "TRUE" -> JsonValue.TRUE;
      case "false", "False", "FALSE" -> JsonValue.FALSE;
      default -> {
        Matcher number = DECIMAL.matcher(text);
        yield number.matches() ? number(number) : JsonDocuments.JSON.createValue(text);
      }
    };
  }

  /// JSON needs a digit on both sides of the decimal point.
  private static JsonValue number(Matcher number) {
    String integerPart = number.group(2) == null ? "0" : number.group(2);
    String fraction = number.group(3) == null ? "" : number.group(3);
    String exponent = number.group(4) == null ? "" : number.group(4);
    return ExactNumber.of(
        number.group(1) + integerPart + (fraction.equals(".") ? ".0" : fraction) + exponent);
  }

  /// Returns whether YAML reads the text as a number that JSON can't spell, such as `01234`,
  /// `+4930123` or `0x1f`. Such a value is often a postal code, a phone number or an address.
  static boolean isNonJsonNumber(String text) {
    return ANY_NUMBER.matcher(text).matches() && !DECIMAL.matcher(text).matches();
  }
}
