package io.scheduleddb.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.ProofKey;
import io.scheduleddb.identity.FakeIssuer.Response;
import io.scheduleddb.identity.OidcOptions.ClientAuthentication;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the requests of the authorization code flow.
class BrowserSignInTest {
  private static final URI DASHBOARD = URI.create("http://127.0.0.1:1/ui/");

  private final FakeIssuer issuer = new FakeIssuer();

  @AfterEach
  void stop() {
    issuer.close();
  }

  private IdentityProvider provider(ClientAuthentication authentication) {
    OidcOptions users =
        new OidcOptions(
            issuer.url(),
            new OidcOptions.Client(FakeIssuer.CLIENT, () -> "s3+:cret"),
            new OidcOptions.Client("cli", null),
            authentication,
            List.of("openid", "groups"),
            Set.of(FakeIssuer.CLIENT),
            "groups");
    return new OidcIdentityProvider(
        new IdentityOptions(users, List::of, () -> Roles.STANDARD, FakeIssuer.Network.DIRECT),
        () -> FakeIssuer.NOW,
        System::nanoTime);
  }

  private FakeIssuer.Request signIn(ClientAuthentication authentication, String... supported) {
    issuer.discovery.put("token_endpoint_auth_methods_supported", List.of(supported));
    issuer.routes.put(
        "/token", _ -> new Response(200, "{\"id_token\":\"" + issuer.token() + "\"}"));
    IdentityProvider provider = provider(authentication);
    String verifier = provider.begin(DASHBOARD).memory();
    provider.end(DASHBOARD, verifier, new ProofKey(verifier).challenge(), "code");
    return issuer.requests.getLast();
  }

  @Test
  void requestsTheConfiguredScopes() {
    String page = provider(ClientAuthentication.AUTO).begin(DASHBOARD).page().toString();
    assertTrue(page.contains("&scope=openid+groups&"), page);
  }

  /// Okta rejects a request that names the client in both the header and the form.
  @Test
  void basicAuthenticationLeavesTheClientOutOfTheForm() {
    FakeIssuer.Request request =
        signIn(ClientAuthentication.AUTO, "client_secret_post", "client_secret_basic");
    byte[] pair = "scheduled-db:s3%2B%3Acret".getBytes(StandardCharsets.UTF_8);
    assertEquals(
        "Basic " + Base64.getEncoder().encodeToString(pair),
        request.headers().getFirst("Authorization"));
    assertFalse(request.body().contains("client_"), request.body());
  }

  @ParameterizedTest
  @CsvSource({"AUTO, client_secret_post", "POST, client_secret_basic"})
  void sendsTheSecretInTheFormIfTheProviderOrTheOperatorSaysSo(
      ClientAuthentication authentication, String supported) {
    FakeIssuer.Request request = signIn(authentication, supported);
    assertNull(request.headers().getFirst("Authorization"));
    assertTrue(request.body().endsWith("&client_id=scheduled-db&client_secret=s3%2B%3Acret"));
  }

  @Test
  void anIssuerWithoutSignInEndpointsStillVerifiesTokens() {
    issuer.discovery.keySet().removeAll(Set.of("authorization_endpoint", "token_endpoint"));
    IdentityProvider provider = provider(ClientAuthentication.AUTO);
    assertNotNull(provider.identify(issuer.token()));
    assertNull(provider.signInClient());
    Problem problem =
        assertThrows(ProblemException.class, () -> provider.begin(DASHBOARD)).problem();
    assertTrue(problem.detail().endsWith("has no authorization_endpoint"), problem.detail());
  }
}
