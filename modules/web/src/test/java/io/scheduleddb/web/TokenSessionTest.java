package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.access.Identity;
import io.scheduleddb.api.access.IdentityProvider;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.access.SignInClient;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the sessions of users who sign in through an identity provider.
final class TokenSessionTest {
  private static final String WITHOUT_ROLE = "ey.no.role";

  private final Map<String, String> cookies = new TreeMap<>();
  private volatile String issued = "";

  private final RunningServer server =
      RunningServer.guarded(
          new WebOptions.Access(
              RunningServer.TOKEN, Set.of(), AccessMode.REQUIRED, false, List::of, new Provider()));

  /// Accepts only the token that it issued last. The authorization code gives the token's length.
  private final class Provider implements IdentityProvider {
    @Override
    public SignInClient signInClient() {
      return new SignInClient("https://id.test", "web", List.of("openid", "groups"), "cli", null);
    }

    @Override
    public @Nullable Identity identify(String token) {
      if (token.equals(WITHOUT_ROLE)) {
        return new Identity("anna", Set.of(), KeyBinding.NONE, "group overage");
      }
      return token.equals(issued)
          ? new Identity("anna", Set.of(Scope.READ), KeyBinding.NONE, null)
          : null;
    }

    @Override
    public String rejectionReason(String token) {
      return "it is damaged";
    }

    @Override
    public SignIn begin(URI redirectUri) {
      return new SignIn(redirectUri, "memory");
    }

    @Override
    public String end(URI redirectUri, String memory, String state, String code) {
      issued = "ey." + "g".repeat(Integer.parseInt(code) - 5) + ".s";
      return issued;
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /// Sends and stores cookies as a browser does.
  private HttpResponse<String> send(HttpRequest.Builder request) {
    if (!cookies.isEmpty()) {
      request.header("Cookie", cookies.values().stream().collect(Collectors.joining("; ")));
    }
    HttpResponse<String> response = server.send(request);
    for (String cookie : response.headers().allValues("Set-Cookie")) {
      assertTrue(cookie.length() <= 4_096, "browsers drop longer cookies");
      String name = cookie.substring(0, cookie.indexOf('='));
      cookies.compute(
          name,
          (_, _) -> cookie.endsWith("Max-Age=0") ? null : cookie.substring(0, cookie.indexOf(';')));
    }
    return response;
  }

  private HttpResponse<String> signIn(int tokenLength) {
    String form =
        "{\"code\":\"%d\",\"state\":\"s\",\"memory\":\"m\",\"return_url\":\"http://a.test/\"}"
            .formatted(tokenLength);
    return send(
        server
            .request("/session")
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(form)));
  }

  @Test
  void aTokenWithManyGroupsIsSplitOverSeveralCookies() {
    for (int length : List.of(13_000, 3_701, 3_700, 7_400)) {
      assertEquals(200, signIn(length).statusCode());
      assertEquals(Math.ceilDiv(length, 3_700), cookies.size());
      assertEquals(200, send(server.request("/jobs")).statusCode());
    }
    send(server.request("/session").DELETE());
    assertEquals(Map.of(), cookies);
  }

  @Test
  void aTokenThatWouldExceedTheHeaderLimitIsRefused() {
    String refusal = signIn(13_001).body();
    assertTrue(
        refusal.contains("has 13001 characters, but a session holds at most 13000"), refusal);
    assertEquals(Map.of(), cookies);
  }

  @Test
  void aUserWithoutARoleLearnsWhy() {
    cookies.put("session", "scheduled-db-session=" + WITHOUT_ROLE);
    HttpResponse<String> refusal = send(server.request("/jobs"));
    assertEquals(403, refusal.statusCode());
    assertTrue(refusal.body().contains("has no role: group overage"), refusal.body());
    String session = send(server.request("/session")).body();
    assertTrue(session.contains("\"no_role_reason\":\"group overage\""), session);
    assertTrue(session.contains("\"scope\":\"openid groups\",\"cli_client_id\":\"cli\"}"), session);
  }
}
