package io.scheduleddb.identity;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.Scope;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Uses a local provider that signs any requested token.
class OidcIdentityProviderTest {
  private static final String CLIENT = "scheduled-db";
  private static final URI DASHBOARD = URI.create("http://127.0.0.1:1/ui/");

  private final MockOAuth2Server server = new MockOAuth2Server();

  @BeforeEach
  void start() throws IOException {
    server.start(InetAddress.getLoopbackAddress(), 0);
  }

  @AfterEach
  void stop() {
    server.shutdown();
  }

  private String issuer() {
    return server.issuerUrl("acme").toString();
  }

  private IdentityProvider provider(String rolesClaim, Roles roles) {
    return new OidcIdentityProvider(
        new IdentityOptions(
            FakeIssuer.users(issuer(), rolesClaim),
            List::of,
            () -> roles,
            FakeIssuer.Network.DIRECT));
  }

  private IdentityProvider provider() {
    return provider("roles", Roles.STANDARD);
  }

  private String token(String audience, long seconds, Map<String, Object> claims) {
    return server.issueToken("acme", "anna", audience, claims, seconds).serialize();
  }

  private String token(String... roles) {
    return token(CLIENT, 60, Map.of("roles", List.of(roles), "email", "anna@example.com"));
  }

  @Test
  void identifiesAUserAndTheirRoleFromAToken() {
    Identity anna = provider().identify(token("staff", "operator"));
    assertNotNull(anna);
    assertEquals("anna@example.com", anna.name());
    assertEquals(Set.of(Scope.READ, Scope.TRIGGER), anna.scopes());
    Identity nobody = provider().identify(token("staff"));
    assertNotNull(nobody);
    assertEquals(Set.of(), nobody.scopes());
  }

  @Test
  void findsRolesInsideOtherClaims() {
    Map<String, Object> claims = Map.of("realm_access", Map.of("roles", List.of("viewer")));
    Identity anna =
        provider("realm_access.roles", Roles.STANDARD).identify(token(CLIENT, 60, claims));
    assertNotNull(anna);
    assertEquals(Set.of(Scope.READ), anna.scopes());
  }

  @Test
  void rejectsExpiredTokensAndOtherAudiencesAndIssuers() {
    IdentityProvider provider = provider();
    String old = token(CLIENT, -90, Map.of());
    assertNull(provider.identify(old));
    assertTrue(provider.rejectionReason(old).contains("xpired"), provider.rejectionReason(old));
    // One minute of clock skew is tolerated.
    assertNotNull(provider.identify(token(CLIENT, -20, Map.of())));
    assertNull(provider.identify(token("another", 60, Map.of())));
    assertNull(
        provider.identify(server.issueToken("other", "anna", CLIENT, Map.of(), 60).serialize()));
    String mine = token("admin");
    assertNull(provider.identify(mine.substring(0, mine.length() - 8) + "AAAAAAAA"));
    assertNull(provider.identify("ey.is.none"));
  }

  @Test
  void keepsVerifyingTokensWhileTheProviderIsDown() {
    IdentityProvider before = provider();
    IdentityProvider after = provider();
    String token = token("viewer");
    assertNotNull(before.identify(token));
    server.shutdown();
    assertNotNull(before.identify(token));
    ProblemException away = assertThrows(ProblemException.class, () -> after.identify(token));
    assertEquals(Problem.Kind.UNAVAILABLE, away.problem().kind());
  }

  @Test
  void signsInOnlyTheBrowserThatStartedTheFlow() throws Exception {
    IdentityProvider provider = provider();
    IdentityProvider.SignIn begun = provider.begin(DASHBOARD);
    Map<String, String> response = visit(begun.page());
    String state = String.valueOf(response.get("state"));
    String code = String.valueOf(response.get("code"));
    String other = provider.begin(DASHBOARD).memory();
    assertThrows(ProblemException.class, () -> provider.end(DASHBOARD, other, state, code));
    assertNotNull(provider.identify(provider.end(DASHBOARD, begun.memory(), state, code)));
    ProblemException twice =
        assertThrows(
            ProblemException.class, () -> provider.end(DASHBOARD, begun.memory(), state, code));
    assertEquals(Problem.Kind.UNAUTHORIZED, twice.problem().kind());
  }

  /// Returns the query parameters with which the provider redirects the browser back.
  private static Map<String, String> visit(URI page) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(page).build();
    try (HttpClient browser = HttpClient.newHttpClient()) {
      String back =
          browser
              .send(request, BodyHandlers.discarding())
              .headers()
              .firstValue("Location")
              .orElseThrow();
      assertTrue(back.startsWith(DASHBOARD + "?"), back);
      return java.util.Arrays.stream(URI.create(back).getQuery().split("&"))
          .map(each -> each.split("=", 2))
          .collect(java.util.stream.Collectors.toMap(each -> each[0], each -> each[1]));
    }
  }
}
