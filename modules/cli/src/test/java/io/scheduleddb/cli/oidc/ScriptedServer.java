package io.scheduleddb.cli.oidc;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// Acts as an identity provider and as a server that accepts its tokens. Each path returns its
/// scripted responses in order, and then repeats the last one.
public final class ScriptedServer implements AutoCloseable {
  private record Response(int status, String body) {}

  /// Each request's path, followed by its form or its `Authorization` header.
  public final List<String> requests = new CopyOnWriteArrayList<>();

  private final Map<String, Deque<Response>> responses = new ConcurrentHashMap<>();
  private final HttpServer server;

  public ScriptedServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    String metadata =
        """
        {"issuer":"URL","token_endpoint":"URL/token","revocation_endpoint":"URL/revoke",
         "device_authorization_endpoint":"URL/device","code_challenge_methods_supported":["S256"]}\
        """;
    add("/.well-known/openid-configuration", 200, metadata.replace("URL", url()));
    add(
        "/session",
        200,
        "{\"auth\":\"required\",\"signed_in\":false,\"identity_provider\":{\"issuer\":\"%s\",\"client_id\":\"cli\"}}"
            .formatted(url()));
    add(
        "/device",
        200,
        "{\"device_code\":\"d\",\"user_code\":\"AB-CD\",\"verification_uri\":\"http://id/go\","
            + "\"verification_uri_complete\":\"http://id/go?c=AB-CD\",\"expires_in\":60,"
            + "\"interval\":1}");
    add("/revoke", 200, "");
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  public OidcClient program() {
    return new OidcClient(url(), "cli", "", "");
  }

  public void add(String path, int status, String body) {
    responses.computeIfAbsent(path, each -> new ArrayDeque<>()).add(new Response(status, body));
  }

  /// Replaces all scripted responses for a path.
  public void set(String path, int status, String body) {
    responses.remove(path);
    add(path, status, body);
  }

  /// Returns the token response for a successful sign-in.
  public static String tokens(String refreshToken, Instant issued, long seconds) {
    String claims =
        "{\"iat\":%d,\"exp\":%d}"
            .formatted(issued.getEpochSecond(), issued.getEpochSecond() + seconds);
    return "{\"id_token\":\"%s\",\"refresh_token\":\"%s\"}"
        .formatted(
            "h."
                + Base64.getUrlEncoder().encodeToString(claims.getBytes(StandardCharsets.UTF_8))
                + ".s",
            refreshToken);
  }

  private void respond(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    String path = exchange.getRequestURI().getPath();
    String token = exchange.getRequestHeaders().getFirst("Authorization");
    requests.add(
        path + " " + (form.isEmpty() ? token : URLDecoder.decode(form, StandardCharsets.UTF_8)));
    Deque<Response> left = responses.get(path);
    Response response =
        left == null ? new Response(404, "") : left.size() > 1 ? left.remove() : left.element();
    byte[] body = response.body.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(response.status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
