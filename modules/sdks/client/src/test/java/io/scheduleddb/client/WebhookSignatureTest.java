package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.standardwebhooks.Webhook;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Verifies calls that are signed by the Standard Webhooks reference library. */
class WebhookSignatureTest {
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final String OTHER = "whsec_" + Base64.getEncoder().encodeToString(new byte[32]);
  private static final Instant NOW = Instant.ofEpochSecond(1893456002);
  private static final String ID = "reminder%2E42@1893456000000";
  private static final String ENVELOPE =
      "{\"job_id\":\"reminder.42\",\"type\":\"one_time\",\"timestamp\":1893456002,"
          + "\"scheduled_at\":\"2030-01-01T00:00:00.000Z\",\"attempt\":2,"
          + "\"data\":{\"text\":\"Call Ada é\",\"price\":1.10}}";

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static Map<String, Object> headers(String signatures) {
    return new TreeMap<>(
        Map.of(
            "Webhook-Id", List.of(ID),
            "WEBHOOK-TIMESTAMP", NOW.getEpochSecond(),
            "webhook-signature", List.of(signatures),
            "Scheduled-attempt", "2",
            "content-type", "application/json"));
  }

  private static String signature(String secret, String body) {
    try {
      return new Webhook(secret).sign(ID, NOW.getEpochSecond(), body);
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  private static WebhookVerifier verifier(String... keys) {
    return WebhookVerifier.of(keys).clock(Clock.fixed(NOW, ZoneOffset.UTC));
  }

  private static String refusal(WebhookVerifier verifier, String body, String signatures) {
    return assertThrows(
            WebhookException.class, () -> verifier.verify(bytes(body), headers(signatures)))
        .getMessage();
  }

  @Test
  void readsACallThatIsSigned() {
    WebhookCall call =
        verifier(SECRET).verify(bytes(ENVELOPE), headers(signature(SECRET, ENVELOPE)));
    assertEquals("reminder.42", call.jobId());
    assertEquals(ID, call.id());
    assertEquals(Instant.parse("2030-01-01T00:00:00Z"), call.scheduledAt());
    assertEquals(2, call.attempt());
    assertEquals("Call Ada é", call.fields().string("text").orElseThrow());
    assertEquals(new BigDecimal("1.10"), call.fields().value("price"));
  }

  @Test
  void readsTheNamespaceOfAJob() {
    Map<String, Object> headers = headers("");
    assertEquals("default", WebhookCall.read(bytes(ENVELOPE), headers).namespace());
    headers.put("Webhook-Id", "billing%2F" + ID);
    String envelope = ENVELOPE.replace("\"type\"", "\"namespace\":\"billing\",\"type\"");
    WebhookCall call = WebhookCall.read(bytes(envelope), headers);
    assertEquals("billing", call.namespace());
    assertEquals("reminder.42", call.jobId());
    assertEquals("Call Ada é", call.fields().string("text").orElseThrow());
  }

  @Test
  void readsPayloadsWithoutAnEnvelope() {
    Map<String, Object> headers = headers("");
    assertEquals(Map.of("a", 1L), WebhookCall.read(bytes("{\"a\":1}"), headers).payload());
    assertNull(WebhookCall.read(new byte[0], headers).payload());
    headers.put("content-type", "application/x-www-form-urlencoded");
    assertEquals("a=1&b=2", WebhookCall.read(bytes("a=1&b=2"), headers).payload());
  }

  /** During a rotation, either the sender or the receiver may switch first. */
  @Test
  void takesEitherOfTwoSecretsAndEitherOfTwoSignatures() {
    String both = signature(OTHER, ENVELOPE) + " " + signature(SECRET, ENVELOPE);
    verifier(SECRET).verify(bytes(ENVELOPE), headers(both));
    verifier(OTHER, SECRET).verify(bytes(ENVELOPE), headers(signature(SECRET, ENVELOPE)));
  }

  @Test
  void verifiesWithAPublicKey() throws GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    byte[] encoded = pair.getPublic().getEncoded();
    byte[] point = Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(bytes(ID + "." + NOW.getEpochSecond() + "." + ENVELOPE));
    Signature signing = Signature.getInstance("Ed25519");
    signing.initSign(pair.getPrivate());
    signing.update(content.toByteArray());
    String signature = "v1a," + Base64.getEncoder().encodeToString(signing.sign());

    verifier("whpk_" + Base64.getEncoder().encodeToString(point))
        .verify(bytes(ENVELOPE), headers(signature));
    String set =
        "{\"keys\":[{\"kty\":\"RSA\",\"n\":\"x\"},{\"kty\":\"OKP\",\"crv\":\"Ed25519\",\"x\":\"%s\"}]}"
            .formatted(Base64.getUrlEncoder().withoutPadding().encodeToString(point));
    WebhookVerifier bySet =
        WebhookVerifier.of(JsonObject.parse(set)).clock(Clock.fixed(NOW, ZoneOffset.UTC));
    bySet.verify(bytes(ENVELOPE), headers(signature));
    assertTrue(
        refusal(bySet, ENVELOPE.replace("Ada", "Bob"), signature).contains("no signature matches"));
    assertTrue(refusal(bySet, ENVELOPE, "v1a,!").contains("no signature matches"));
    assertTrue(
        refusal(verifier(SECRET), ENVELOPE, signature).contains("v1a requires the public key"));
  }

  /** This is the most common mistake in a new receiver. */
  @Test
  void detectsAReserializedBody() {
    String spaced = ENVELOPE.replace("\":", "\": ").replace(",\"", ",\n  \"");
    String message = refusal(verifier(SECRET), spaced, signature(SECRET, ENVELOPE));
    assertTrue(message.startsWith("the body was parsed and re-serialized"), message);
  }

  @Test
  void explainsOtherVerificationFailures() {
    String signature = signature(SECRET, ENVELOPE);
    assertTrue(refusal(verifier(OTHER), ENVELOPE, signature).contains("the secret is wrong"));
    assertTrue(refusal(verifier(SECRET), "", signature).contains("was the body already consumed?"));
    WebhookVerifier late =
        verifier(SECRET).clock(Clock.fixed(NOW.plusSeconds(301), ZoneOffset.UTC));
    assertTrue(
        refusal(late, ENVELOPE, signature)
            .contains("301 seconds ago, but the tolerance is 300 seconds"));
    late.tolerance(Duration.ofMinutes(6)).verify(bytes(ENVELOPE), headers(signature));
    Map<String, Object> unsigned = headers(signature);
    unsigned.remove("webhook-signature");
    String message =
        assertThrows(
                WebhookException.class, () -> verifier(SECRET).verify(bytes(ENVELOPE), unsigned))
            .getMessage();
    assertTrue(message.startsWith("the call isn't signed"), message);
  }

  @Test
  void findsHeadersByAFunction() {
    Map<String, Object> headers = headers(signature(SECRET, ENVELOPE));
    Map<String, Object> lower = new TreeMap<>();
    headers.forEach((name, value) -> lower.put(name.toLowerCase(Locale.ROOT), value));
    WebhookCall call =
        verifier(SECRET)
            .verify(
                bytes(ENVELOPE),
                name -> {
                  Object value = lower.get(name.toLowerCase(Locale.ROOT));
                  return value instanceof List<?> list ? "" + list.get(0) : "" + value;
                });
    assertEquals("reminder.42", call.jobId());
  }

  /** An invalid secret is not echoed in the message, which may be logged. */
  @Test
  void rejectsMalformedKeys() {
    for (String key : List.of("", "whsec_", "hunter2!", "whpk_AAAA")) {
      String message =
          assertThrows(IllegalArgumentException.class, () -> WebhookVerifier.of(key)).getMessage();
      assertTrue(!message.contains("hunter2"), message);
    }
    assertThrows(IllegalArgumentException.class, () -> WebhookVerifier.of());
  }
}
