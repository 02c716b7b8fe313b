package io.scheduleddb.cli.receiver;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/// Verifies that a call is recent and signed with a known secret (Standard Webhooks 1.0.0).
final class WebhookVerifier {
  static final String PREFIX = "whsec_";

  private static final Duration TOLERANCE = Duration.ofMinutes(5);
  private static final String ALGORITHM = "HmacSHA256";

  private final List<SecretKeySpec> secrets;

  /// @param secrets the accepted secrets, each `whsec_` followed by base64
  /// @throws IllegalArgumentException if a secret is malformed
  WebhookVerifier(List<String> secrets) {
    this.secrets = secrets.stream().map(WebhookVerifier::key).toList();
  }

  private static SecretKeySpec key(String secret) {
    if (!secret.startsWith(PREFIX)) {
      throw new IllegalArgumentException("a secret must start with " + PREFIX);
    }
    return new SecretKeySpec(
        Base64.getDecoder().decode(secret.substring(PREFIX.length())), ALGORITHM);
  }

  /// Returns why a call is rejected, or null if it is valid.
  @Nullable String rejectionReason(
      @Nullable String id,
      @Nullable String time,
      @Nullable String signatures,
      byte[] body,
      Instant now) {
    if (id == null || time == null || signatures == null) {
      return "the call is not signed";
    }
    if (!time.matches("\\d{1,12}")
        || exceedsTolerance(Instant.ofEpochSecond(Long.parseLong(time)), now)) {
      return "webhook-timestamp differs from the receiver's clock by more than five minutes";
    }
    for (String each : signatures.split(" ")) {
      if (each.startsWith("v1,") && isValid(each.substring(3), id + "." + time + ".", body)) {
        return null;
      }
    }
    return "the signature doesn't match any known secret";
  }

  private static boolean exceedsTolerance(Instant sent, Instant now) {
    return Duration.between(sent, now).abs().compareTo(TOLERANCE) > 0;
  }

  private boolean isValid(String signature, String head, byte[] body) {
    byte[] given = signature.getBytes(StandardCharsets.US_ASCII);
    return secrets.stream()
        .anyMatch(secret -> MessageDigest.isEqual(given, signature(secret, head, body)));
  }

  private static byte[] signature(SecretKeySpec secret, String head, byte[] body) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(secret);
      mac.update(head.getBytes(StandardCharsets.UTF_8));
      return Base64.getEncoder().encode(mac.doFinal(body));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(ALGORITHM + " is not available in this runtime", e);
    }
  }
}
