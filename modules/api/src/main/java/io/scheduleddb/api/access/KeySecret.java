package io.scheduleddb.api.access;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.HexFormat;
import java.util.random.RandomGenerator;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// An HMAC of an API key's secret, used to verify tokens without storing them.
///
/// A secret has 190 random bits, so a slow password hash would add no protection.
///
/// @param salt the HMAC key, in hexadecimal
/// @param hash the HMAC-SHA-256, in hexadecimal
/// @param until when it expires (exclusive); null if it lasts as long as its key
public record KeySecret(String salt, String hash, @Nullable Instant until) {
  private static final String HMAC = "HmacSHA256";

  /// Hashes the secret of a new token.
  public static KeySecret of(KeyToken token, RandomGenerator random) {
    byte[] salt = new byte[16];
    random.nextBytes(salt);
    String text = HexFormat.of().formatHex(salt);
    return new KeySecret(text, HexFormat.of().formatHex(hmac(text, token)), null);
  }

  /// Returns whether `token` has this secret. The comparison runs in constant time.
  boolean isOf(KeyToken token) {
    return MessageDigest.isEqual(HexFormat.of().parseHex(hash), hmac(salt, token));
  }

  boolean isValid(Instant now) {
    return until == null || now.isBefore(until);
  }

  /// Returns a copy that expires no later than `end`.
  KeySecret until(Instant end) {
    return until != null && until.isBefore(end) ? this : new KeySecret(salt, hash, end);
  }

  private static byte[] hmac(String salt, KeyToken token) {
    try {
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(HexFormat.of().parseHex(salt), HMAC));
      return mac.doFinal(token.secret().getBytes(StandardCharsets.US_ASCII));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has " + HMAC, e);
    }
  }
}
