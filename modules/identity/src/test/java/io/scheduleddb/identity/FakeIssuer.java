package io.scheduleddb.identity;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jose.util.JSONObjectUtils;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// An issuer whose discovery document, keys and tokens a test controls completely. It also answers
/// as an HTTP proxy for any host.
final class FakeIssuer implements AutoCloseable {
  static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");
  static final String CLIENT = "scheduled-db";

  record Request(URI url, Headers headers, String body) {}

  record Response(int status, String body) {}

  final List<Request> requests = new CopyOnWriteArrayList<>();
  final Map<String, Function<Request, Response>> routes = new ConcurrentHashMap<>();
  final Map<String, Object> discovery = new ConcurrentHashMap<>();
  volatile ECKey key = newKey("first");

  private final HttpServer server;

  FakeIssuer() {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.createContext("/", this::respond);
    server.start();
    callItself("http://127.0.0.1:" + port());
    routes.put(
        "/.well-known/openid-configuration",
        _ -> new Response(200, JSONObjectUtils.toJSONString(discovery)));
    routes.put("/keys", _ -> new Response(200, keySet()));
  }

  void callItself(String url) {
    discovery.put("issuer", url);
    discovery.put("jwks_uri", url + "/keys");
    discovery.put("authorization_endpoint", url + "/authorize");
    discovery.put("token_endpoint", url + "/token");
  }

  int port() {
    return server.getAddress().getPort();
  }

  String url() {
    return String.valueOf(discovery.get("issuer"));
  }

  String keySet() {
    return new JWKSet(key).toString();
  }

  static ECKey newKey(String id) {
    try {
      return new ECKeyGenerator(Curve.P_256).keyID(id).generate();
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the claims of a valid token, overridden by pairs of names and values.
  Map<String, Object> claims(Object... pairs) {
    Map<String, Object> claims =
        new HashMap<>(
            Map.of("iss", url(), "sub", "anna", "aud", CLIENT, "exp", NOW.getEpochSecond() + 600));
    for (int i = 0; i < pairs.length; i += 2) {
      claims.put((String) pairs[i], pairs[i + 1]);
    }
    return claims;
  }

  String token(Object... pairs) {
    return signed("JWT", claims(pairs));
  }

  String signed(String type, Map<String, Object> claims) {
    String content = content(Map.of("alg", "ES256", "kid", key.getKeyID(), "typ", type), claims);
    try {
      byte[] bytes = content.getBytes(StandardCharsets.US_ASCII);
      return content + "." + new ECDSASigner(key).sign(new JWSHeader(JWSAlgorithm.ES256), bytes);
    } catch (JOSEException e) {
      throw new IllegalStateException(e);
    }
  }

  /// Returns the part of a token that the signature covers.
  static String content(Map<String, Object> header, Map<String, Object> claims) {
    return Base64URL.encode(JSONObjectUtils.toJSONString(header))
        + "."
        + Base64URL.encode(JSONObjectUtils.toJSONString(claims));
  }

  static OidcOptions users(String issuer, String rolesClaim) {
    OidcOptions.Client client = new OidcOptions.Client(CLIENT, null);
    return new OidcOptions(
        issuer,
        client,
        client,
        OidcOptions.ClientAuthentication.AUTO,
        List.of("openid", "groups"),
        Set.of(CLIENT),
        rolesClaim);
  }

  /// @param through the proxy for all requests, or null
  record Network(ProviderNetwork.@Nullable HttpProxy through) implements ProviderNetwork {
    static final Network DIRECT = new Network(null);

    @Override
    public @Nullable SSLContext tls(@Nullable Path authorities) {
      return null;
    }

    @Override
    public @Nullable HttpProxy proxy(URI url) {
      return through;
    }

    @Override
    public Duration timeout() {
      return Duration.ofMinutes(2);
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    Request request = new Request(exchange.getRequestURI(), exchange.getRequestHeaders(), body);
    requests.add(request);
    Response response =
        routes
            .getOrDefault(request.url().getPath(), _ -> new Response(404, "<h1>Not Found</h1>"))
            .apply(request);
    byte[] bytes = response.body().getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Connection", "close");
    exchange.sendResponseHeaders(response.status(), bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
