package io.scheduleddb.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.nimbusds.jose.util.Base64URL;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.identity.FakeIssuer.Response;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks which tokens are accepted, and that a refusal names the actual and the expected value.
class TokenVerificationTest {
  private final FakeIssuer issuer = new FakeIssuer();
  private final AtomicLong nanos = new AtomicLong();
  private final IdentityProvider provider = provider(issuer.url(), "groups");

  @AfterEach
  void stop() {
    issuer.close();
  }

  private IdentityProvider provider(String url, String claim) {
    return provider(url, claim, FakeIssuer.Network.DIRECT);
  }

  private IdentityProvider provider(String url, String claim, ProviderNetwork network) {
    Roles roles = RolesFileParser.parse("{\"anna@example.com\": {\"scopes\": [\"read\"]}}");
    return new OidcIdentityProvider(
        new IdentityOptions(FakeIssuer.users(url, claim), List::of, () -> roles, network),
        () -> FakeIssuer.NOW,
        nanos::get);
  }

  private String refusal(String token) {
    assertNull(provider.identify(token));
    return provider.rejectionReason(token);
  }

  private static String outage(IdentityProvider provider, String token) {
    Problem problem =
        assertThrows(ProblemException.class, () -> provider.identify(token)).problem();
    assertEquals(Problem.Kind.UNAVAILABLE, problem.kind());
    return problem.detail();
  }

  @Test
  void refusesWrongClaimsWithoutAskingTheIssuer() {
    assertEquals(
        "its audience (aud) is \"account\"; expected \"scheduled-db\"",
        refusal(issuer.token("aud", "account")));
    assertEquals(
        "its issuer (iss) is \"https://other.test?\"; expected \"" + issuer.url() + "\"",
        refusal(issuer.token("iss", "https://other.test\n")));
    assertTrue(
        refusal(issuer.token("iss", "https://sts.windows.net/tenant/"))
            .contains("set requestedAccessTokenVersion to 2"));
    assertEquals(
        "it expired at 2026-12-31T23:58:00Z (exp); this node's time is 2027-01-01T00:00:00Z",
        refusal(issuer.token("exp", FakeIssuer.NOW.getEpochSecond() - 120)));
    assertTrue(
        refusal(issuer.token("nbf", FakeIssuer.NOW.getEpochSecond() + 120))
            .startsWith("it isn't valid before 2027-01-01T00:02:00Z"));
    assertEquals("it has no expiry (exp)", refusal(issuer.token("exp", null)));
    assertEquals("it has no subject (sub)", refusal(issuer.token("sub", null)));
    assertTrue(refusal(issuer.signed("logout+jwt", issuer.claims())).contains("\"logout+jwt\""));
    String symmetric = FakeIssuer.content(Map.of("alg", "HS256"), issuer.claims()) + ".AAAA";
    assertTrue(refusal(symmetric).startsWith("its algorithm (alg) is \"HS256\"; expected one of"));
    refusal(FakeIssuer.content(Map.of("alg", "none"), issuer.claims()) + ".");
    assertEquals(List.of(), issuer.requests);
  }

  @Test
  void theClientIdOfCognitoStandsInForAMissingAudience() {
    assertNotNull(provider.identify(issuer.token("aud", null, "client_id", FakeIssuer.CLIENT)));
    assertEquals(
        "its audience (client_id) is \"other\"; expected \"scheduled-db\"",
        refusal(issuer.token("aud", null, "client_id", "other")));
    refusal(issuer.token("aud", "another-api", "client_id", FakeIssuer.CLIENT));
    assertTrue(refusal(issuer.token("aud", null)).startsWith("its audience (aud) is missing"));
  }

  @Test
  void acceptsBothSpellingsOfTheAccessTokenType() {
    assertNotNull(provider.identify(issuer.signed("at+jwt", issuer.claims())));
    assertNotNull(provider.identify(issuer.signed("application/at+JWT", issuer.claims())));
  }

  @Test
  void verifiesEdDsa() throws GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    byte[] encoded = pair.getPublic().getEncoded();
    Base64URL x =
        Base64URL.encode(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length));
    String keys = "{\"keys\":[{\"kty\":\"OKP\",\"crv\":\"Ed25519\",\"x\":\"" + x + "\"}]}";
    issuer.routes.put("/keys", _ -> new Response(200, keys));
    String content = FakeIssuer.content(Map.of("alg", "EdDSA"), issuer.claims());
    Signature signer = Signature.getInstance("Ed25519");
    signer.initSign(pair.getPrivate());
    signer.update(content.getBytes(StandardCharsets.US_ASCII));
    String signature = "." + Base64URL.encode(signer.sign());
    assertNotNull(provider.identify(content + signature));
    String other = FakeIssuer.content(Map.of("alg", "EdDSA"), issuer.claims("sub", "bob"));
    assertEquals("its signature doesn't match the issuer's key", refusal(other + signature));
  }

  @Test
  void aDamagedTokenIsRefusedAndNeverThrows() {
    String token = issuer.token();
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      char[] damaged = token.toCharArray();
      int at = random.nextInt(token.lastIndexOf('.'));
      damaged[at] = (char) (damaged[at] == 'A' ? '.' : 'A' + random.nextInt(26));
      if (damaged[at] != token.charAt(at)) {
        refusal(new String(damaged));
      }
    }
  }

  @Test
  void tokensOfARetiredKeyAreRefusedAndDoNotDelayANewKey() {
    String retired = issuer.token();
    issuer.key = FakeIssuer.newKey("second");
    assertEquals(
        "its key (kid) is \"first\" with the algorithm ES256, but the issuer's keys are \"second\"",
        refusal(retired));
    refusal(retired);
    issuer.key = FakeIssuer.newKey("third");
    assertNotNull(provider.identify(issuer.token()));
  }

  @Test
  void unknownKeysCauseALimitedNumberOfRequests() {
    String retired = issuer.token();
    issuer.key = FakeIssuer.newKey("second");
    for (int i = 0; i < 100; i++) {
      refusal(retired);
    }
    assertEquals(22, issuer.requests.size(), "eleven fetches of two documents");
    issuer.key = FakeIssuer.newKey("third");
    nanos.addAndGet(Duration.ofSeconds(3).toNanos());
    assertNotNull(provider.identify(issuer.token()));
  }

  @Test
  void rereadsDiscoveryAndStopsTrustingAWithdrawnKey() {
    String old = issuer.token();
    assertNotNull(provider.identify(old));
    issuer.key = FakeIssuer.newKey("second");
    issuer.routes.put("/moved", issuer.routes.remove("/keys"));
    issuer.discovery.put("jwks_uri", issuer.url() + "/moved");
    nanos.addAndGet(Duration.ofMinutes(5).toNanos());
    refusal(old);
    assertNotNull(provider.identify(issuer.token()));
  }

  @Test
  void cachedKeysLastTwelveHoursOfAnOutage() {
    String token = issuer.token();
    assertNotNull(provider.identify(token));
    issuer.routes.put("/keys", _ -> new Response(502, "down"));
    nanos.addAndGet(Duration.ofHours(11).toNanos());
    assertNotNull(provider.identify(token));
    nanos.addAndGet(Duration.ofHours(1).toNanos());
    assertTrue(outage(provider, token).endsWith("/keys returned status 502"));
  }

  @Test
  void explainsAMistypedIssuer() {
    String wrong = issuer.url() + "/realm";
    assertTrue(
        outage(provider(wrong, "groups"), issuer.token("iss", wrong))
            .endsWith("/realm/.well-known/openid-configuration returned status 404"));
    String slashed = issuer.url() + "/";
    assertTrue(
        outage(provider(slashed, "groups"), issuer.token("iss", slashed))
            .endsWith("\"%s\", but this node expects \"%s\"".formatted(issuer.url(), slashed)));
  }

  @Test
  void reachesTheIssuerThroughTheProxy() {
    issuer.callItself("http://id.invalid");
    ProviderNetwork network =
        new FakeIssuer.Network(
            new ProviderNetwork.HttpProxy("127.0.0.1", issuer.port(), "Basic eA=="));
    assertNotNull(provider(issuer.url(), "groups", network).identify(issuer.token()));
    assertEquals(URI.create("http://id.invalid/keys"), issuer.requests.getLast().url());
    assertEquals("Basic eA==", issuer.requests.getLast().headers().getFirst("Proxy-Authorization"));
  }

  @Test
  void explainsWhyAUserHasNoRole() {
    assertEquals(
        "no role is granted by the token's claim \"groups\", which is \"staff\"",
        provider.identify(issuer.token("groups", List.of("staff"))).noRoleReason());
    assertEquals(
        "the token has no values in the claim \"groups\" (OIDC_ROLES_CLAIM); its claims are aud, exp, iss, sub",
        provider.identify(issuer.token()).noRoleReason());
    String overage = issuer.token("_claim_names", Map.of("groups", "src1"));
    assertTrue(provider.identify(overage).noRoleReason().contains("group overage"));
  }

  @Test
  void anUnverifiedEmailAddressGrantsNoRole() {
    IdentityProvider byEmail = provider(issuer.url(), "email");
    for (Object verified : Arrays.asList(true, "true", null, false, "false")) {
      Identity anna =
          byEmail.identify(issuer.token("email", "anna@example.com", "email_verified", verified));
      assertEquals("false".equals("" + verified) ? Set.of() : Set.of(Scope.READ), anna.scopes());
    }
  }

  @ParameterizedTest
  @CsvSource({"cognito:groups", "https://jobs.example.com/roles"})
  void readsTheClaimNamesOfCognitoAndAuth0(String claim) {
    Identity anna = provider(issuer.url(), claim).identify(issuer.token(claim, List.of("viewer")));
    assertEquals(Set.of(Scope.READ), anna.scopes());
  }
}
