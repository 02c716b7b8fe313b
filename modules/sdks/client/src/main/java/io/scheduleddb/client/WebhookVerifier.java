package io.scheduleddb.client;

import io.scheduleddb.client.signature.SignatureCheck;
import io.scheduleddb.client.signature.SignatureKey;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a call is recent and was signed with a known secret or key, according to Standard
 * Webhooks 1.0.
 *
 * <pre>{@code
 * WebhookVerifier verifier = WebhookVerifier.of(System.getenv("WEBHOOK_SECRET"));
 *
 * // For each call, with its body as byte[]:
 * WebhookCall call = verifier.verify(body, headers);
 * System.out.println(call.jobId() + " sent " + call.payload());
 * }</pre>
 *
 * <p>Verification needs the raw body. Parsed JSON cannot be restored byte for byte, so have your
 * framework provide the body as {@code byte[]}.
 */
public final class WebhookVerifier {
  private final SignatureCheck check;
  private final Clock clock;

  private WebhookVerifier(SignatureCheck check, Clock clock) {
    this.check = check;
    this.clock = clock;
  }

  /**
   * Creates a verifier that accepts calls signed with any of these keys. Pass the old and the new
   * key during a rotation.
   *
   * @param keys secrets that start with {@code whsec_}, or public keys that start with {@code
   *     whpk_}
   * @throws IllegalArgumentException if a key is malformed
   */
  public static WebhookVerifier of(String... keys) {
    return new WebhookVerifier(SignatureCheck.of(List.of(keys)), Clock.systemUTC());
  }

  /**
   * Creates a verifier from the cluster's public keys.
   *
   * <pre>{@code
   * WebhookVerifier verifier =
   *     WebhookVerifier.of(client.send(ApiRequest.get("/signing-keys")).json());
   * }</pre>
   *
   * @param keySet the JSON Web Key Set from {@code GET /signing-keys}
   * @throws IllegalArgumentException if the set contains no key that signs calls
   */
  public static WebhookVerifier of(JsonObject keySet) {
    List<SignatureKey> keys =
        keySet.objects("keys").stream()
            .filter(each -> each.string("crv").orElse("").equals("Ed25519"))
            .map(each ->
                SignatureKey.ed25519(Base64.getUrlDecoder().decode(each.string("x").orElse(""))))
            .toList();
    return new WebhookVerifier(
        new SignatureCheck(keys, SignatureCheck.DEFAULT_TOLERANCE), Clock.systemUTC());
  }

  /** Returns a copy with a different maximum age for calls. The default is 5 minutes. */
  public WebhookVerifier tolerance(Duration most) {
    return new WebhookVerifier(new SignatureCheck(check.keys(), most), clock);
  }

  /** Returns a copy that uses another clock, for tests with recorded calls. */
  public WebhookVerifier clock(Clock other) {
    return new WebhookVerifier(check, other);
  }

  /**
   * Verifies a call and reads it.
   *
   * @param body the raw request body
   * @param headers maps case-insensitive names to a string or a list of strings
   * @throws WebhookException if verification fails; the message gives the reason
   */
  public WebhookCall verify(byte[] body, Map<String, ?> headers) {
    return verify(body, WebhookHeaders.of(headers));
  }

  /**
   * Verifies a call and reads it.
   *
   * @param body the raw request body
   * @param header a case-insensitive header lookup, such as a servlet's {@code request::getHeader}
   * @throws WebhookException if verification fails; the message gives the reason
   */
  public WebhookCall verify(byte[] body, Function<String, @Nullable String> header) {
    return verify(body, new WebhookHeaders(header));
  }

  private WebhookCall verify(byte[] body, WebhookHeaders headers) {
    String rejection =
        check.rejectionReason(
            headers.find("webhook-id"),
            headers.find("webhook-timestamp"),
            headers.find("webhook-signature"),
            body,
            clock.instant());
    if (rejection != null) {
      throw new WebhookException(rejection);
    }
    return WebhookCall.read(body, headers);
  }
}
