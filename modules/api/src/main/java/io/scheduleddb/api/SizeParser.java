package io.scheduleddb.api;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses bytes with an optional decimal (`MB`) or binary (`MiB`, `Mi`) unit.
public final class SizeParser {
  /// Describes the accepted formats, for error messages.
  public static final String SHAPE = "a positive whole size such as 500MB or 2GiB";

  private static final Pattern SIZE = Pattern.compile("([0-9]{1,16}) ?(?:([kKMGT])(i?))?B?");

  private SizeParser() {}

  /// Returns the number of bytes, or null if `text` is invalid.
  public static @Nullable Long parse(String text) {
    Matcher size = SIZE.matcher(text);
    if (!size.matches()) {
      return null;
    }
    String prefix = size.group(2);
    int power = prefix == null ? 0 : "KMGT".indexOf(prefix.toUpperCase(Locale.ROOT)) + 1;
    BigInteger unit = BigInteger.valueOf("i".equals(size.group(3)) ? 1_024 : 1_000).pow(power);
    BigInteger bytes = new BigInteger(size.group(1)).multiply(unit);
    return bytes.signum() > 0 && bytes.bitLength() < Long.SIZE ? bytes.longValue() : null;
  }
}
