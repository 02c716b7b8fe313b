package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.proxy.EgressProxies;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Verifies calls as receivers do, with the Standard Webhooks and JWT libraries.
class SignedRequestTest {
  private static final String OLD = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final String NEW = "whsec_C2FVsBQIhrscChlQIMV+b5sSYspob7oD";
  private static final String ISSUER = "https://jobs.example.com";

  /// The real time, because the verifiers check the timestamp.
  private final Instant now = Instant.now();

  private String job = "job-1";
  private String queue;

  private record Sent(Map<String, List<String>> headers, String body) {
    HttpHeaders all() {
      return HttpHeaders.of(headers, (_, _) -> true);
    }

    String one(String name) {
      return all().firstValue(name).orElse("");
    }
  }

  private Sent sent(Target.Proof proof, List<String> secrets, SigningOptions signed) {
    Target.Http target =
        new Target.Http(
            "http://a.test/hook",
            "POST",
            List.of(new Header("authorization", "Basic eA==")),
            "{\"order\":1}",
            Target.Body.RAW,
            Calls.LONG,
            proof);
    CallSender.Delivery delivery =
        new CallSender.Delivery(
            new JobId(job),
            false,
            target,
            Calls.DUE,
            2,
            "msg_1",
            77,
            null,
            queue,
            secrets,
            List.of(),
            true,
            null,
            null);
    byte[] bytes = OutgoingRequest.of(delivery, now, "test", signed, EgressProxies.NONE).bytes();
    String text = new String(bytes, StandardCharsets.UTF_8);
    int end = text.indexOf("\r\n\r\n");
    Map<String, List<String>> headers = new TreeMap<>();
    text.substring(0, end)
        .lines()
        .skip(1)
        .map(line -> line.split(": ", 2))
        .forEach(line -> headers.put(line[0], List.of(line[1])));
    return new Sent(headers, text.substring(end + 4));
  }

  private static SigningOptions keys(String algorithm, KeyPair... pairs) {
    List<SigningKey> keys =
        List.of(pairs).stream()
            .map(pair -> new SigningKey("k1", algorithm, pair.getPrivate()))
            .toList();
    return new SigningOptions(ISSUER, () -> keys, TokenAudiences.NONE);
  }

  private static KeyPair pair(String algorithm) throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    if (algorithm.equals("RSA")) {
      // Generating a key of the default size, 3,072 bits, can take many seconds.
      generator.initialize(2048);
    }
    return generator.generateKeyPair();
  }

  @Test
  void whileASecretIsReplacedReceiversVerifyWithEither() throws Exception {
    Sent call = sent(Target.Proof.NONE, List.of(NEW, OLD), SigningOptions.NONE);
    new Webhook(OLD).verify(call.body(), call.all());
    new Webhook(NEW).verify(call.body(), call.all());
    Sent signedByNew = sent(Target.Proof.NONE, List.of(NEW), SigningOptions.NONE);
    assertThrows(
        WebhookVerificationException.class,
        () -> new Webhook(OLD).verify(signedByNew.body(), signedByNew.all()));
    assertThrows(
        WebhookVerificationException.class,
        () -> new Webhook(NEW).verify(call.body() + " ", call.all()));
  }

  @Test
  void signaturesVerifyWithTheClustersPublicKey() throws Exception {
    KeyPair pair = pair("Ed25519");
    Sent call = sent(Target.Proof.NONE, List.of(), keys("EdDSA", pair));
    String signature = call.one("webhook-signature");
    assertTrue(signature.startsWith("v1a,"), signature);
    Signature verifier = Signature.getInstance("Ed25519");
    verifier.initVerify(pair.getPublic());
    String content =
        call.one("webhook-id") + "." + call.one("webhook-timestamp") + "." + call.body();
    verifier.update(content.getBytes(StandardCharsets.UTF_8));
    assertTrue(verifier.verify(Base64.getDecoder().decode(signature.substring(4))));
  }

  @Test
  @Tag("extended")
  void aTokenNamesTheJobAndTheAudience() throws Exception {
    KeyPair pair = pair("RSA");
    Target.Proof proof = new Target.Proof(null, "https://a.test/\"hook");
    Sent call = sent(proof, List.of(), keys("RS256", pair));
    assertEquals(1, call.all().allValues("authorization").size());
    SignedJWT token = SignedJWT.parse(call.one("authorization").substring("Bearer ".length()));
    assertTrue(token.verify(new RSASSAVerifier((RSAPublicKey) pair.getPublic())));
    assertEquals("k1", token.getHeader().getKeyID());
    assertEquals(ISSUER, token.getJWTClaimsSet().getIssuer());
    assertEquals("job-1", token.getJWTClaimsSet().getSubject());
    assertEquals(List.of("https://a.test/\"hook"), token.getJWTClaimsSet().getAudience());
    assertEquals(
        now.getEpochSecond() + 600,
        token.getJWTClaimsSet().getExpirationTime().toInstant().getEpochSecond());
  }

  @Test
  void aCallThatCannotBeSignedIsNotSent() {
    assertThrows(
        MalformedTargetException.class,
        () -> sent(Target.Proof.NONE, List.of("not base64!"), SigningOptions.NONE));
    Target.Proof proof = new Target.Proof(null, "https://a.test");
    assertThrows(MalformedTargetException.class, () -> sent(proof, List.of(), SigningOptions.NONE));
    assertEquals(
        "Basic eA==", sent(Target.Proof.NONE, List.of(), SigningOptions.NONE).one("authorization"));
  }

  @Test
  void whileAKeyIsReplacedReceiversVerifyWithEither() throws Exception {
    KeyPair[] pairs = {pair("Ed25519"), pair("Ed25519")};
    Sent call = sent(Target.Proof.NONE, List.of(), keys("EdDSA", pairs));
    String[] signatures = call.one("webhook-signature").split(" ");
    String content =
        call.one("webhook-id") + "." + call.one("webhook-timestamp") + "." + call.body();
    assertEquals(pairs.length, signatures.length);
    for (int i = 0; i < pairs.length; i++) {
      Signature verifier = Signature.getInstance("Ed25519");
      verifier.initVerify(pairs[i].getPublic());
      verifier.update(content.getBytes(StandardCharsets.UTF_8));
      assertTrue(
          verifier.verify(Base64.getDecoder().decode(signatures[i].substring("v1a,".length()))));
    }
  }

  private JWTClaimsSet claims(SigningOptions options) throws Exception {
    Sent call = sent(new Target.Proof(null, "https://a.test"), List.of(), options);
    return SignedJWT.parse(call.one("authorization").substring("Bearer ".length()))
        .getJWTClaimsSet();
  }

  @Test
  void aTokenNamesTheNamespaceAndTheQueueAndIsUnique() throws Exception {
    SigningOptions options = keys("EdDSA", pair("Ed25519"));
    JWTClaimsSet plain = claims(options);
    assertEquals("default", plain.getClaim("namespace"));
    assertNull(plain.getClaim("queue"));
    assertNotEquals(plain.getJWTID(), claims(options).getJWTID());
    job = "billing/invoice";
    queue = "billing/mail";
    assertEquals("billing", claims(options).getClaim("namespace"));
    assertEquals("mail", claims(options).getClaim("queue"));
    queue = "billing/";
    assertNull(claims(options).getClaim("queue"));
  }

  @Test
  void aStoredJobGetsNoTokenForTheAudienceOfAnotherNamespace() throws Exception {
    var options =
        new SigningOptions(
            ISSUER,
            keys("EdDSA", pair("Ed25519")).keys(),
            TokenAudiences.parse("billing=https://a.test"));
    job = "shop/refund";
    assertThrows(MalformedTargetException.class, () -> claims(options));
    job = "billing/refund";
    assertEquals("billing/refund", claims(options).getSubject());
  }
}
