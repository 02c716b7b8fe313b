package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.token.DefaultOAuth2TokenCallback;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Users sign in through an identity provider instead of using API keys.
@Timeout(120)
class SignInIT {
  private static final String CLIENT = "scheduled-db";
  private static final String ANNA = "anna@example.com";
  private static final String JOB = "{\"delay\":\"1h\",\"webhook_url\":\"http://127.0.0.1:9/\"}";

  @TempDir private Path folder;

  @Test
  void rolesApplyInTheDashboardAndInTheApi() throws Exception {
    MockOAuth2Server provider = new MockOAuth2Server();
    provider.start(InetAddress.getLoopbackAddress(), 0);
    String issuer = provider.issuerUrl("acme").toString();
    try (ApiClient slowAtFirst = new ApiClient(issuer)) {
      assertEquals(200, slowAtFirst.get("/.well-known/openid-configuration").status());
    }
    Path roles =
        Files.writeString(
            folder.resolve("roles.json"),
            "{\"support\":{\"members\":[\"/staff/support\"],\"scopes\":[\"read\",\"trigger\"]}}");
    Map<String, String> settings =
        Map.of("OIDC_ISSUER", issuer, "OIDC_ROLES_CLAIM", "groups", "ROLES_FILE", "" + roles);
    try (ServerProcess node = ServerProcess.started(IMAGE, folder.resolve("node"), settings);
        Browser browser = new Browser(node.awaitHealthy(WAIT_TIMEOUT).url())) {
      provider.enqueueCallback(
          new DefaultOAuth2TokenCallback(
              "acme", "anna", "JWT", List.of(CLIENT), claims("/staff/support"), 600));
      browser.open("jobs").click("Sign in with " + URI.create(issuer).getAuthority());
      browser.sees("There are no jobs yet.").sees(ANNA + " Sign out");
      browser.click("Sign out").sees("API key");

      try (ApiClient api = new ApiClient(node.url())) {
        assertEquals(401, api.post("/jobs", JOB).status());
        assertEquals(201, api.send("POST", "/jobs", JOB, bearer(provider, "admin")).status());
        ApiClient.Response refusal =
            api.send("POST", "/jobs", JOB, bearer(provider, "/staff/support"));
        assertEquals(403, refusal.status());
        assertTrue(refusal.body().contains(ANNA), refusal.body());
        String audit = api.send("GET", "/audit", "", bearer(provider, "admin")).body();
        assertTrue(audit.contains("\"" + ANNA + "\""), audit);
      }
    } finally {
      provider.shutdown();
    }
  }

  private static Map<String, Object> claims(String group) {
    return Map.of("email", ANNA, "groups", List.of("/staff", group));
  }

  private static Map<String, String> bearer(MockOAuth2Server provider, String group) {
    String token = provider.issueToken("acme", "anna", CLIENT, claims(group), 600).serialize();
    return Map.of("Authorization", "Bearer " + token);
  }
}
