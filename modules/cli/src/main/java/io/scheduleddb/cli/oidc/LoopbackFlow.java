package io.scheduleddb.cli.oidc;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.api.access.ProofKey;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// Signs a user in through a browser on this machine, using the authorization code flow with a
/// loopback redirect (RFC 8252). It serves providers without the device flow, such as Cognito.
public final class LoopbackFlow {
  /// The port is fixed, because Cognito requires it to match the port of the registered redirect
  /// URI.
  public static final int PORT = 8400;

  private static final String PATH = "/callback";
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private final ProviderConnection provider;
  private final Terminal terminal;
  private final int port;
  private final ProofKey key = ProofKey.random();

  /// Receives the query parameters of the provider's redirect.
  private final BlockingQueue<Map<String, String>> redirects = new ArrayBlockingQueue<>(1);

  public LoopbackFlow(ProviderConnection provider, Terminal terminal, int port) {
    this.provider = provider;
    this.terminal = terminal;
    this.port = port;
  }

  /// Returns whether this flow is the only one that the provider offers.
  public static boolean isRequiredBy(ProviderConnection provider) {
    ProviderEndpoints endpoints = provider.endpoints();
    return endpoints.deviceAuthorization() == null && endpoints.authorization() != null;
  }

  /// Blocks until the user has signed in, and returns the tokens.
  ///
  /// @throws CliException if the sign-in is not possible, is declined or times out
  public TokenSet signIn() {
    HttpServer server = listen();
    try {
      String redirectUri = "http://localhost:" + server.getAddress().getPort() + PATH;
      terminal.say("Open this URL in a browser on this machine: " + page(redirectUri));
      return provider.tokens(
          Map.of(
              "grant_type",
              "authorization_code",
              "code",
              awaitCode(),
              "redirect_uri",
              redirectUri,
              "code_verifier",
              key.verifier()),
          terminal.clock());
    } catch (OauthException e) {
      throw e.explained(provider.registration());
    } finally {
      server.stop(0);
    }
  }

  private HttpServer listen() {
    try {
      HttpServer server =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
      server.createContext(PATH, this::receive);
      server.start();
      return server;
    } catch (IOException e) {
      throw new CliException(
          CliException.REFUSED,
          "cannot listen on localhost:%d for the provider's redirect: %s"
              .formatted(port, e.getMessage()));
    }
  }

  private String page(String redirectUri) {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("response_type", "code");
    query.put("client_id", provider.registration().clientId());
    query.put("redirect_uri", redirectUri);
    query.put("scope", provider.scope(true));
    query.put("state", key.challenge());
    query.put("code_challenge", key.challenge());
    query.put("code_challenge_method", "S256");
    String page = String.valueOf(provider.endpoints().authorization());
    return page + (page.contains("?") ? "&" : "?") + ProviderConnection.encoded(query);
  }

  private String awaitCode() {
    Map<String, String> redirect;
    try {
      redirect = redirects.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      redirect = null;
    }
    if (redirect == null) {
      throw new CliException(
          CliException.REFUSED, "the sign-in was not completed. Run scheduled-db login again");
    }
    String code = redirect.get("code");
    if (code == null) {
      throw new OauthException(
          redirect.getOrDefault("error", "no code"),
          redirect.getOrDefault("error_description", ""));
    }
    return code;
  }

  /// Ignores requests with the wrong `state`, because any web page can make the browser send a
  /// request to this port.
  private void receive(HttpExchange exchange) throws IOException {
    Map<String, String> query = query(exchange.getRequestURI());
    boolean expected = key.challenge().equals(query.get("state"));
    byte[] text =
        (expected ? "Return to your terminal.\n" : "This request belongs to another sign-in.\n")
            .getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
      exchange.sendResponseHeaders(expected ? 200 : 400, text.length);
      exchange.getResponseBody().write(text);
    } finally {
      if (expected) {
        var _ = redirects.offer(query);
      }
    }
  }

  private static Map<String, String> query(URI url) {
    Map<String, String> query = new HashMap<>();
    for (String parameter : String.valueOf(url.getRawQuery()).split("&", -1)) {
      String[] parts = parameter.split("=", 2);
      if (parts.length == 2) {
        query.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      }
    }
    return query;
  }
}
