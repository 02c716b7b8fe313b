package io.scheduleddb.client;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Verifies that a call is recent and was signed with a known secret or key, according to Standard
 * Webhooks 1.0.0.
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
  private static final Duration TOLERANCE = Duration.ofMinutes(5);

  private final List<SignatureKey> keys;
  private final Duration tolerance;
  private final Clock clock;

  private WebhookVerifier(List<SignatureKey> keys, Duration tolerance, Clock clock) {
    this.keys = keys;
    this.tolerance = tolerance;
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
    return of(List.of(keys).stream().map(SignatureKey::of).toList());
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
    return of(SignatureKey.of(keySet));
  }

  private static WebhookVerifier of(List<SignatureKey> keys) {
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("at least one verification key is required");
    }
    return new WebhookVerifier(keys, TOLERANCE, Clock.systemUTC());
  }

  /** Returns a copy with a different maximum age for calls. The default is 5 minutes. */
  public WebhookVerifier tolerance(Duration most) {
    return new WebhookVerifier(keys, most, clock);
  }

  /** Returns a copy that uses another clock, for tests with recorded calls. */
  public WebhookVerifier clock(Clock other) {
    return new WebhookVerifier(keys, tolerance, other);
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
    String signatures = headers.find("webhook-signature");
    if (signatures == null) {
      throw new WebhookException(
          "the call isn't signed: give the job, its queue or the nodes a signing_secret");
    }
    String id = headers.get("webhook-id");
    String time = headers.get("webhook-timestamp");
    checkTime(time);
    String head = id + "." + time + ".";
    List<String> given = List.of(signatures.trim().split(" +"));
    if (!isSigned(given, head, body)) {
      throw new WebhookException(SignatureDiagnosis.of(keys, given, head, body));
    }
    return WebhookCall.read(body, headers);
  }

  private void checkTime(String time) {
    if (!time.matches("\\d{1,12}")) {
      throw new WebhookException(
          "webhook-timestamp is not a Unix time in seconds: \"" + time + "\"");
    }
    Duration age = Duration.between(Instant.ofEpochSecond(Long.parseLong(time)), clock.instant());
    if (age.abs().compareTo(tolerance) > 0) {
      throw new WebhookException(
          "the call was sent %d seconds %s, but the tolerance is %d seconds: it is a replay, or a clock is wrong"
              .formatted(
                  age.abs().toSeconds(),
                  age.isNegative() ? "in the future" : "ago",
                  tolerance.toSeconds()));
    }
  }

  private boolean isSigned(List<String> given, String head, byte[] body) {
    return keys.stream()
        .anyMatch(key -> given.stream().anyMatch(each -> key.hasSigned(each, head, body)));
  }
}
