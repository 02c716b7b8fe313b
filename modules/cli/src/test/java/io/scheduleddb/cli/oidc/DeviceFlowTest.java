package io.scheduleddb.cli.oidc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.ProofKey;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Runs the device flow against each kind of provider response.
class DeviceFlowTest {
  private static final String PENDING = "{\"error\":\"authorization_pending\"}";

  private final ByteArrayOutputStream stderr = new ByteArrayOutputStream();
  private final List<Long> pauses = new ArrayList<>();
  private ScriptedServer provider;
  private Instant now = Instant.now();

  @BeforeEach
  void start() throws IOException {
    provider = new ScriptedServer();
  }

  @AfterEach
  void stop() {
    provider.close();
  }

  private TokenSet signIn() {
    PrintStream out = new PrintStream(stderr, true, StandardCharsets.UTF_8);
    Terminal terminal =
        new Terminal(Map.of(), InputStream.nullInputStream(), out, out, ZoneOffset.UTC, () -> now);
    try (ProviderConnection connection =
        new ProviderConnection(provider.program(), null, terminal)) {
      return new DeviceFlow(connection, terminal, this::pause).signIn();
    }
  }

  private void pause(Duration pause) {
    pauses.add(pause.toSeconds());
    now = now.plus(pause);
  }

  private String refusal() {
    CliException refusal = assertThrows(CliException.class, this::signIn);
    assertEquals(CliException.REFUSED, refusal.exitCode());
    return refusal.text();
  }

  @Test
  void pollsAtTheIntervalThatTheProviderSets() {
    provider.add("/token", 400, PENDING);
    provider.add("/token", 400, "{\"error\":\"slow_down\"}");
    provider.add("/token", 400, PENDING);
    provider.add("/token", 503, "away");
    provider.add("/token", 200, ScriptedServer.tokens("r", now, 300));
    assertEquals("r", signIn().refreshToken());
    assertEquals(List.of(1L, 1L, 6L, 6L, 12L), pauses);
    assertTrue(stderr.toString(StandardCharsets.UTF_8).contains("http://id/go?c=AB-CD"));
  }

  /// Without PKCE, anyone who saw the device code could obtain the tokens.
  @Test
  void provesThatItBeganTheSignIn() {
    provider.add("/token", 200, ScriptedServer.tokens("r", now, 300));
    signIn();
    String begun = provider.requests.get(1);
    String asked = provider.requests.get(2);
    ProofKey key = new ProofKey(asked.replaceFirst(".*code_verifier=([^&]+).*", "$1"));
    assertTrue(begun.contains("code_challenge=" + key.challenge()), begun);
    assertTrue(begun.contains("scope=openid profile email offline_access"), begun);
  }

  /// Uses the example in RFC 7636, appendix B.
  @Test
  void hashesTheVerifierAsTheStandardShows() {
    assertEquals(
        "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM",
        new ProofKey("dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk").challenge());
  }

  @Test
  void omitsOptionalFeaturesThatTheProviderRejects() {
    provider.set("/device", 400, "{\"error\":\"invalid_request\"}");
    provider.add("/device", 400, "{\"error\":\"invalid_scope\"}");
    provider.add("/device", 200, "{\"device_code\":\"d\",\"expires_in\":60}");
    provider.add("/token", 200, ScriptedServer.tokens("r", now, 300));
    signIn();
    assertTrue(provider.requests.get(2).endsWith("scope=openid profile email offline_access"));
    assertFalse(provider.requests.get(3).contains("offline_access"));
    assertEquals(List.of(5L), pauses);
  }

  @Test
  void explainsWhyASignInFailed() {
    provider.set("/token", 400, "{\"error\":\"access_denied\"}");
    assertEquals("the sign-in was declined in the browser", refusal());
    provider.set("/token", 400, "{\"error\":\"expired_token\"}");
    assertTrue(refusal().startsWith("the code expired before the sign-in was completed"));
    provider.set("/token", 400, PENDING);
    assertTrue(refusal().startsWith("the code expired before the sign-in was completed"));
  }

  @Test
  void explainsWhatToEnableAtTheProvider() {
    provider.set("/device", 400, "{\"error\":\"unauthorized_client\"}");
    assertTrue(refusal().endsWith("with the device authorization grant enabled"));
    String metadata = "{\"issuer\":\"%s\",\"token_endpoint\":\"http://id/\"}";
    provider.set("/.well-known/openid-configuration", 200, metadata.formatted(provider.url()));
    assertTrue(refusal().contains("doesn't support the device authorization grant"));
    provider.set("/.well-known/openid-configuration", 200, metadata.formatted("http://other"));
    assertTrue(refusal().contains("they must match"));
  }
}
