package io.scheduleddb.delivery;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.Target.Header;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/// Signs calls, so that receivers can verify their origin and integrity.
final class WebhookSigner {
  private static final String SIGNATURE = "webhook-signature";

  /// Bounds the size of the header and the time to sign a call.
  private static final int MAX_KEYS = 10;

  private WebhookSigner() {}

  /// Returns the Standard Webhooks 1.0 signature header. It has a `v1` signature for each secret
  /// and a `v1a` signature for each Ed25519 key, so that receivers can switch to a new key
  /// independently of each other. Returns no header if there are no secrets and no such keys.
  static List<Header> signature(
      Delivery delivery, byte[] body, Instant now, List<SigningKey> keys) {
    byte[] head =
        (delivery.executionId() + "." + now.getEpochSecond() + ".")
            .getBytes(StandardCharsets.UTF_8);
    byte[] content = Arrays.copyOf(head, head.length + body.length);
    System.arraycopy(body, 0, content, head.length, body.length);
    List<String> all = new ArrayList<>();
    for (String secret : delivery.signing()) {
      all.add("v1," + base64(Signatures.hmac(secret, content)));
    }
    keys.stream()
        .filter(key -> key.algorithm().equals(SigningKey.ED25519))
        .limit(MAX_KEYS)
        .forEach(key -> all.add("v1a," + base64(Signatures.sign(key, content))));
    return all.isEmpty() ? List.of() : List.of(new Header(SIGNATURE, String.join(" ", all)));
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}
