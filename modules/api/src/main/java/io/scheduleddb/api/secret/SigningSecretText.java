package io.scheduleddb.api.secret;

import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// The format of a Standard Webhooks signing secret: base64, usually after `whsec_`.
public final class SigningSecretText {
  /// The prefix that marks a signing secret.
  public static final String PREFIX = "whsec_";

  /// The shortest key that the specification recommends.
  private static final int MIN_BYTES = 24;

  private SigningSecretText() {}

  /// Returns the key that `secret` encodes.
  ///
  /// @throws IllegalArgumentException if it isn't base64
  public static byte[] key(String secret) {
    return Base64.getDecoder()
        .decode(secret.startsWith(PREFIX) ? secret.substring(PREFIX.length()) : secret);
  }

  /// Returns what is wrong with `secret`, or null if it is valid. The text has no subject ("isn't
  /// base64"), so that the caller can put the secret's name in front.
  public static @Nullable String defect(String secret) {
    try {
      return key(secret).length < MIN_BYTES
          ? "has fewer than " + MIN_BYTES + " bytes, which is too weak to sign calls"
          : null;
    } catch (IllegalArgumentException e) {
      return "isn't base64, so the calls that it signs will fail";
    }
  }
}
