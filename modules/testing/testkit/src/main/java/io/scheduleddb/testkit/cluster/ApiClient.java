package io.scheduleddb.testkit.cluster;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// A client for a node's HTTP API that exchanges JSON as text. Thread-safe.
public final class ApiClient implements AutoCloseable {
  static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);
  private static final String AUTHORIZATION = "Authorization";

  private final HttpClient http;
  private final URI base;
  private final Duration timeout;
  private final @Nullable String key;

  /// Creates a client for a base URL such as `http://127.0.0.1:8080`.
  public ApiClient(String base) {
    this(base, DEFAULT_TIMEOUT);
  }

  /// Creates a client with the given request timeout.
  public ApiClient(String base, Duration timeout) {
    this(base, timeout, null, null);
  }

  /// Creates a client that sends the API key `key`, unless it is null.
  public ApiClient(String base, Duration timeout, @Nullable String key) {
    this(base, timeout, key, null);
  }

  /// Creates a client.
  ///
  /// @param key the API key for requests without an `Authorization` header, or null
  /// @param tls the context that verifies an `https` node, or null for the platform's default
  ApiClient(String base, Duration timeout, @Nullable String key, @Nullable SSLContext tls) {
    this.base = URI.create(base);
    this.timeout = timeout;
    this.key = key;
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2));
    this.http = (tls == null ? client : client.sslContext(tls)).build();
  }

  /// A response.
  ///
  /// @param next the path of the next page, or null if there is none
  /// @param index the node's applied log index, or -1 if the response doesn't include it
  public record Response(int status, String body, @Nullable String next, long index) {
    public boolean isOk() {
      return status / 100 == 2;
    }

    public Map<String, @Nullable Object> json() {
      return Json.object(body);
    }
  }

  public Response get(String path) throws IOException, InterruptedException {
    return send("GET", path, "", Map.of());
  }

  public Response post(String path, String json) throws IOException, InterruptedException {
    return send("POST", path, json, Map.of());
  }

  public Response delete(String path) throws IOException, InterruptedException {
    return send("DELETE", path, "", Map.of());
  }

  /// Sends a request.
  ///
  /// @param body empty for a request without a body
  public Response send(String method, String path, String body, Map<String, String> headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(base.resolve(path))
            .timeout(timeout)
            .header("Content-Type", "application/json")
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
    headers.forEach(request::header);
    if (key != null && !headers.containsKey(AUTHORIZATION)) {
      request.header(AUTHORIZATION, "Bearer " + key);
    }
    HttpResponse<String> response = http.send(request.build(), BodyHandlers.ofString());
    long index = response.headers().firstValueAsLong("Scheduled-Db-Index").orElse(-1);
    return new Response(
        response.statusCode(), response.body().stripTrailing(), next(response), index);
  }

  private static @Nullable String next(HttpResponse<String> response) {
    String link = response.headers().firstValue("Link").orElse("");
    boolean isNext = link.startsWith("<") && link.contains("rel=\"next\"");
    return isNext ? link.substring(1, link.indexOf('>')) : null;
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
