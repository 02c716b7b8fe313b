package io.scheduleddb.cli.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.ProofKey;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Signs in with a provider that, like Cognito, has neither the device flow nor `offline_access`.
class LoopbackFlowTest {
  private final List<Integer> statuses = new ArrayList<>();
  private ScriptedServer provider;
  private String page = "";

  @BeforeEach
  void start() throws IOException {
    provider = new ScriptedServer();
    String metadata =
        """
        {"issuer": "URL", "token_endpoint": "URL/token", "authorization_endpoint": "URL/authorize",
         "scopes_supported": ["openid", "email", "phone", "profile"]}
        """;
    provider.set("/.well-known/openid-configuration", 200, metadata.replace("URL", provider.url()));
    provider.add("/token", 200, ScriptedServer.tokens("r", Instant.now(), 300));
  }

  @AfterEach
  void stop() {
    provider.close();
  }

  /// Follows the given redirects as soon as the CLI prints the provider's URL.
  private TokenSet signIn(String... redirects) {
    PrintStream user =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8) {
          @Override
          public void println(String line) {
            page = line;
            List.of(redirects)
                .forEach(query -> visit(query.replace("STATE", field(page, "state"))));
          }
        };
    Terminal terminal =
        new Terminal(
            Map.of(),
            InputStream.nullInputStream(),
            user,
            user,
            ZoneOffset.UTC,
            InstantSource.system());
    try (ProviderConnection connection =
        new ProviderConnection(provider.program(), null, terminal)) {
      assertTrue(LoopbackFlow.isRequiredBy(connection));
      return new LoopbackFlow(connection, terminal, 0).signIn();
    }
  }

  private void visit(String query) {
    URI url = URI.create(field(page, "redirect_uri") + "?" + query);
    try (HttpClient browser = HttpClient.newHttpClient()) {
      statuses.add(
          browser
              .send(HttpRequest.newBuilder(url).build(), BodyHandlers.discarding())
              .statusCode());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static String field(String form, String name) {
    return URLDecoder.decode(
        form.replaceFirst(".*&" + name + "=([^&]*).*", "$1"), StandardCharsets.UTF_8);
  }

  @Test
  void exchangesOnlyTheCodeOfItsOwnSignIn() {
    assertEquals("r", signIn("code=foreign&state=other", "code=own&state=STATE").refreshToken());
    assertEquals(List.of(400, 200), statuses);
    assertEquals("openid profile email", field(page, "scope"));
    String exchange = provider.requests.getLast();
    assertEquals("own", field(exchange, "code"));
    assertEquals(
        field(page, "code_challenge"), new ProofKey(field(exchange, "code_verifier")).challenge());
  }

  @Test
  void reportsTheProvidersError() {
    String redirect = "error=access_denied&error_description=Not+assigned&state=STATE";
    CliException refusal = assertThrows(CliException.class, () -> signIn(redirect));
    assertTrue(refusal.text().endsWith("rejected the request: Not assigned"), refusal.text());
  }
}
