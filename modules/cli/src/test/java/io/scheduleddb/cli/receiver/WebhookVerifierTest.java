package io.scheduleddb.cli.receiver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Uses the test vector of the Standard Webhooks libraries.
class WebhookVerifierTest {
  static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  static final String ID = "msg_p5jXN8AQM9LWM0D4loKWxJek";
  static final String SENT = "1614265330";
  static final String SIGNATURE = "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";
  static final Instant NOW = Instant.ofEpochSecond(1_614_265_330);

  private final WebhookVerifier verifier =
      new WebhookVerifier(List.of("whsec_MfKQ9r8GKYqrTwjU", SECRET));

  private String rejectionReason(String signature, String body, Instant now) {
    return String.valueOf(
        verifier.rejectionReason(ID, SENT, signature, body.getBytes(StandardCharsets.UTF_8), now));
  }

  @Test
  void acceptsASignedCall() {
    String body = "{\"test\": 2432232314}";
    assertEquals("null", rejectionReason(SIGNATURE, body, NOW));
    assertEquals("null", rejectionReason("v1a,x v1,AAAA " + SIGNATURE, body, NOW));
    assertNull(
        verifier.rejectionReason(ID, SENT, SIGNATURE, body.getBytes(StandardCharsets.UTF_8), NOW));
  }

  @Test
  void rejectsAnyOtherCall() {
    String body = "{\"test\": 2432232314}";
    assertEquals(
        "the signature doesn't match any known secret",
        rejectionReason(SIGNATURE, body + " ", NOW));
    assertEquals(
        "webhook-timestamp differs from the receiver's clock by more than five minutes",
        rejectionReason(SIGNATURE, body, NOW.plusSeconds(301)));
    assertNotNull(verifier.rejectionReason(ID, SENT, null, new byte[0], NOW));
    assertThrows(IllegalArgumentException.class, () -> new WebhookVerifier(List.of("secret")));
  }
}
