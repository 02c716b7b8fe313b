package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.cli.oidc.ScriptedServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks signing in, and the tokens that later commands send.
class LoginTest {
  private static final String ANNA =
      "{\"signed_in\":true,\"name\":\"anna\",\"scopes\":[\"read\"],\"namespaces\":[\"billing\"]}";

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Map<String, String> environment = new HashMap<>();
  @TempDir private Path folder;
  private Path tokens;
  private ScriptedServer server;

  @BeforeEach
  void start() throws IOException {
    server = new ScriptedServer();
    server.add("/queues", 200, "{\"queues\":[]}");
    tokens = folder.resolve("a/config.tokens.json");
    environment.put("SCHEDULED_DB_CONFIG", folder.resolve("a/config.yaml").toString());
    environment.put("SCHEDULED_DB_URL", server.url());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private int run(String... words) {
    out.reset();
    err.reset();
    server.requests.clear();
    return new CommandLineClient()
        .run(List.of(words), environment, InputStream.nullInputStream(), out, err);
  }

  private String err() {
    return err.toString(StandardCharsets.UTF_8);
  }

  /// Writes a token file in the current format, which later versions must be able to read.
  private void signedIn(String idToken, Instant expires) throws IOException {
    Files.createDirectories(tokens.getParent());
    Files.writeString(
        tokens,
        """
        {"servers": {"%s": {"issuer": "%s", "client_id": "cli", "id_token": "%s",
          "issued_at": "2026-01-01T00:00:00Z", "expires_at": "%s", "refresh_token": "first"}}}
        """
            .formatted(server.url(), server.url(), idToken, expires));
  }

  @Test
  void aUserSignsInOnceAndOutAgain() throws IOException {
    server.add("/session", 200, ANNA);
    server.add("/token", 200, ScriptedServer.tokens("first", Instant.now(), 300));
    assertEquals(0, run("login"), this::err);
    assertEquals(
        "NAME   SCOPES   NAMESPACES   ONLY\nanna   read     billing      -\n",
        out.toString(StandardCharsets.UTF_8));
    assertTrue(err().startsWith("Open http://id/go in a browser and enter AB-CD\n"), this::err);
    assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(tokens)));

    assertEquals(0, run("queues", "list"), this::err);
    assertTrue(server.requests.getFirst().startsWith("/queues Bearer h."), err());
    environment.put("SCHEDULED_DB_KEY", "sdb_key");
    assertEquals(0, run("queues", "list"), this::err);
    assertEquals(List.of("/queues Bearer sdb_key"), server.requests);

    assertEquals(0, run("logout"), this::err);
    assertEquals(
        "/revoke client_id=cli&token=first&token_type_hint=refresh_token",
        server.requests.getLast().replaceFirst("(&token_type.*)(&token=.*)", "$2$1"));
    assertFalse(Files.readString(tokens).contains("first"));
    environment.remove("SCHEDULED_DB_KEY");
    run("queues", "list");
    assertEquals(List.of("/queues null"), server.requests);
  }

  @Test
  void anExpiredTokenIsRenewed() throws IOException {
    signedIn("old", Instant.now());
    server.add("/token", 200, ScriptedServer.tokens("second", Instant.now(), 300));
    assertEquals(0, run("queues", "list"), this::err);
    assertTrue(server.requests.getLast().startsWith("/queues Bearer h."), err());
    assertTrue(Files.readString(tokens).contains("second"));
    assertEquals(0, run("queues", "list"), this::err);
    assertEquals(1, server.requests.size());
  }

  /// The server's clock decides whether a token has expired.
  @Test
  void aTokenThatTheServerRefusesIsRenewed() throws IOException {
    signedIn("old", Instant.now().plusSeconds(300));
    server.set("/queues", 401, "{\"detail\":\"the token has expired\"}");
    server.add("/queues", 200, "{\"queues\":[]}");
    server.add("/token", 200, ScriptedServer.tokens("second", Instant.now(), 300));
    assertEquals(0, run("queues", "list"), this::err);
    assertEquals("/queues Bearer old", server.requests.getFirst());
  }

  @Test
  void aFailedRefreshAsksTheUserToSignInAgain() throws IOException {
    signedIn("old", Instant.now());
    server.add("/token", 400, "{\"error\":\"invalid_grant\",\"error_description\":\"Revoked\"}");
    assertEquals(1, run("queues", "list"));
    assertEquals(
        "scheduled-db: your session with %s has ended (Revoked). Sign in again with scheduled-db login\n"
            .formatted(server.url()),
        err());
    server.set("/token", 503, "");
    assertEquals(69, run("queues", "list"));
    assertTrue(err().contains("is unavailable"), this::err);
    server.set("/revoke", 400, "{\"error\":\"invalid_token\"}");
    assertEquals(0, run("logout"), this::err);
  }

  /// OpenID Connect Core, section 12.2, allows this response.
  @Test
  void aRefreshWithoutAnIdTokenKeepsTheNewRefreshToken() throws IOException {
    signedIn("old", Instant.now());
    server.add("/token", 200, "{\"access_token\":\"a\",\"refresh_token\":\"second\"}");
    assertEquals(1, run("queues", "list"));
    assertTrue(err().contains("doesn't renew ID tokens). Sign in again"), this::err);
    assertTrue(Files.readString(tokens).contains("second"));
  }

  /// Follows Google's guide for limited-input devices. The provider's name doesn't resolve, so it
  /// is reachable only through the proxy.
  @Test
  @Tag("extended")
  void signsInWithGoogleThroughAProxy() {
    environment.put("http_proxy", server.url());
    server.set(
        "/session",
        200,
        """
        {"identity_provider": {"issuer": "http://id.invalid", "client_id": "web",
          "scope": "openid email", "cli_client_id": "tv", "cli_client_secret": "published"}}
        """);
    server.add("/session", 200, ANNA);
    server.set(
        "/.well-known/openid-configuration",
        200,
        """
        {"issuer": "http://id.invalid", "token_endpoint": "http://id.invalid/token",
         "device_authorization_endpoint": "http://id.invalid/device",
         "scopes_supported": ["openid", "email", "profile"]}
        """);
    server.set(
        "/device",
        200,
        """
        {"device_code": "d", "user_code": "GQVQ-JKEC", "verification_url": "http://id.invalid/go",
         "expires_in": 1800, "interval": 1}
        """);
    // The token is due for a refresh at once.
    server.add("/token", 200, ScriptedServer.tokens("first", Instant.now(), 9));
    assertEquals(0, run("login"), this::err);
    assertTrue(err().startsWith("Open http://id.invalid/go in a browser"), this::err);
    String client = "client_id=tv&client_secret=published&";
    assertEquals("/device " + client + "scope=openid email", server.requests.get(2));
    assertTrue(server.requests.get(3).startsWith("/token " + client));

    server.set("/token", 200, ScriptedServer.tokens("second", Instant.now(), 300));
    assertEquals(0, run("queues", "list"), this::err);
    assertTrue(server.requests.get(1).startsWith("/token " + client), server.requests::toString);
  }

  @Test
  void explainsWhySignInIsNotPossible() {
    server.set("/session", 200, "{\"signed_in\":false}");
    assertEquals(1, run("login"));
    assertTrue(err().contains("has no identity provider configured. Use an API key"), this::err);
    assertEquals(1, run("whoami"));
    server.set("/session", 200, "{\"auth\":\"off\"}");
    assertEquals(1, run("login"));
    assertTrue(err().contains("It doesn't require authentication"), this::err);
    server.set(
        "/session",
        200,
        "{\"identity_provider\":{\"issuer\":\"http://127.0.0.1:1\",\"client_id\":\"cli\"}}");
    assertEquals(69, run("login"));
    assertTrue(err().contains("http://127.0.0.1:1 is unreachable"), this::err);
  }

  @Test
  @Tag("extended")
  void reportsClockSkewWhenATokenIsRejected() {
    server.add("/session", 401, "{\"detail\":\"the token has expired\"}");
    Instant later = Instant.now().plusSeconds(3630);
    server.add("/token", 200, ScriptedServer.tokens("first", later, 300));
    assertEquals(1, run("login"));
    assertTrue(
        err().contains("the token has expired. The server's clock is 1h behind the clock of "),
        this::err);
    assertFalse(Files.exists(tokens));
  }
}
