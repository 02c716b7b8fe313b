package io.scheduleddb.api.access;

import java.nio.charset.StandardCharsets;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/// The token that a client sends as its API key: `sdb_`, the key's ID, the secret, and a checksum
/// over all of these.
///
/// The prefix and checksum let secret scanners detect leaked keys offline. A token contains only
/// letters, digits and underscores, so a double click selects all of it.
///
/// @param id the ID of the [ApiKey], which is not secret
public record KeyToken(String id, String secret) {
  /// The prefix of every token.
  public static final String PREFIX = "sdb_";

  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  private static final int ID_LENGTH = 12;

  /// 32 base-62 digits hold 190 bits of entropy.
  private static final int SECRET_LENGTH = 32;

  private static final int CHECKSUM_LENGTH = 6;
  private static final Pattern SHAPE =
      Pattern.compile(
          PREFIX
              + "([0-9A-Za-z]{%d})_([0-9A-Za-z]{%d})([0-9A-Za-z]{%d})"
                  .formatted(ID_LENGTH, SECRET_LENGTH, CHECKSUM_LENGTH));

  /// Generates the token for a new key.
  ///
  /// @param random a cryptographically secure generator
  public static KeyToken draw(RandomGenerator random) {
    return new KeyToken(randomDigits(random, ID_LENGTH), randomDigits(random, SECRET_LENGTH));
  }

  /// Generates a new token for an existing key.
  public static KeyToken draw(String id, RandomGenerator random) {
    return new KeyToken(id, randomDigits(random, SECRET_LENGTH));
  }

  private static String randomDigits(RandomGenerator random, int length) {
    StringBuilder text = new StringBuilder(length);
    for (int i = 0; i < length; i++) {
      text.append(DIGITS.charAt(random.nextInt(DIGITS.length())));
    }
    return text.toString();
  }

  /// Parses `text`, or returns null if it is malformed or its checksum is wrong.
  public static @Nullable KeyToken parse(String text) {
    Matcher shape = SHAPE.matcher(text);
    if (!shape.matches()) {
      return null;
    }
    KeyToken token = new KeyToken(shape.group(1), shape.group(2));
    return token.checksum().equals(shape.group(3)) ? token : null;
  }

  /// Returns the token as the client sends it.
  public String text() {
    return body() + checksum();
  }

  private String body() {
    return PREFIX + id + "_" + secret;
  }

  private String checksum() {
    CRC32 crc = new CRC32();
    crc.update(body().getBytes(StandardCharsets.US_ASCII));
    char[] digits = new char[CHECKSUM_LENGTH];
    long rest = crc.getValue();
    for (int i = CHECKSUM_LENGTH - 1; i >= 0; i--) {
      digits[i] = DIGITS.charAt((int) (rest % DIGITS.length()));
      rest /= DIGITS.length();
    }
    return new String(digits);
  }

  /// Omits the secret.
  @Override
  public String toString() {
    return PREFIX + id;
  }
}
