package io.scheduleddb.delivery;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.Target.Header;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/// Issues the tokens that identify the calling job to receivers that trust this cluster as an
/// identity provider.
final class OidcTokenIssuer {
  /// Long enough to allow for clock skew, and for the delay if a receiver forwards the call.
  private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(10);

  private OidcTokenIssuer() {}

  /// Returns the `Authorization` header with the job's OpenID Connect token, or no header if the
  /// job has no audience. This header replaces the job's own `Authorization` header.
  static List<Header> authorization(Delivery delivery, Instant now, SigningOptions options) {
    String audience = delivery.target().proof().audience();
    if (audience == null) {
      return List.of();
    }
    List<SigningKey> known = options.keys().get();
    String issuer = options.issuer();
    if (issuer == null || known.isEmpty()) {
      throw new MalformedTargetException(
          "oidc_audience needs SIGNING_KEY_FILE and PUBLIC_URL, which this node doesn't have");
    }
    // The audience may have been reserved for other namespaces after the job was stored.
    String reserved = options.audiences().rejectionReason(audience, delivery.job().namespace());
    if (reserved != null) {
      throw new MalformedTargetException(reserved);
    }
    // Prefers RSA, because fewer receivers support Ed25519.
    SigningKey key =
        known.stream()
            .filter(each -> !each.algorithm().equals(SigningKey.ED25519))
            .findFirst()
            .orElse(known.getFirst());
    String head =
        "{\"alg\":%s,\"typ\":\"JWT\",\"kid\":%s}".formatted(json(key.algorithm()), json(key.id()));
    String claims = claims(delivery, issuer, audience, now.getEpochSecond());
    String content = url64(head.getBytes(StandardCharsets.UTF_8));
    content += "." + url64(claims.getBytes(StandardCharsets.UTF_8));
    byte[] signature = Signatures.sign(key, content.getBytes(StandardCharsets.US_ASCII));
    return List.of(new Header("Authorization", "Bearer " + content + "." + url64(signature)));
  }

  private static String claims(Delivery delivery, String issuer, String audience, long second) {
    // The queue name is empty if the job has a concurrency key but no queue.
    String queue = delivery.queue() == null ? "" : NamespaceName.local(delivery.queue());
    return "{\"iss\":%s,\"sub\":%s,\"aud\":%s,\"iat\":%d,\"exp\":%d,\"jti\":%s,\"namespace\":%s%s}"
        .formatted(
            json(issuer),
            json(delivery.job().value()),
            json(audience),
            second,
            second + TOKEN_LIFETIME.toSeconds(),
            json(UUID.randomUUID().toString()),
            json(delivery.job().namespace().value()),
            queue.isEmpty() ? "" : ",\"queue\":" + json(queue));
  }

  private static String json(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.chars()
        .forEach(c -> {
          if (c == '"' || c == '\\') {
            quoted.append('\\');
          }
          quoted.append(c < ' ' ? "\\u%04x".formatted(c) : String.valueOf((char) c));
        });
    return quoted.append('"').toString();
  }

  private static String url64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
