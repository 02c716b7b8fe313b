package io.scheduleddb.identity;

import com.nimbusds.jose.util.Resource;
import com.nimbusds.jose.util.ResourceRetriever;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URL;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Sends HTTP requests to the identity provider. Thread-safe.
final class ProviderClient implements ResourceRetriever {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient http;

  /// @param tls null for the platform's trust store
  ProviderClient(@Nullable SSLContext tls) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().connectTimeout(TIMEOUT).followRedirects(HttpClient.Redirect.NORMAL);
    http = tls == null ? builder.build() : builder.sslContext(tls).build();
  }

  /// Fetches the provider's key set.
  @Override
  public Resource retrieveResource(URL url) throws IOException {
    HttpResponse<String> response = send(request(URI.create(url.toString())).build());
    if (response.statusCode() != 200) {
      throw new IOException(url + " returned status " + response.statusCode());
    }
    return new Resource(
        response.body(), response.headers().firstValue("Content-Type").orElse(null));
  }

  JsonObject get(URI address) {
    return object(address, request(address).build());
  }

  /// Posts a form.
  ///
  /// @param client the credentials as `id:secret`, or null for a public client
  JsonObject post(URI address, Map<String, String> form, @Nullable String client) {
    HttpRequest.Builder request =
        request(address)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(encoded(form)));
    if (client != null) {
      byte[] bytes = client.getBytes(StandardCharsets.UTF_8);
      request.header("Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
    }
    return object(address, request.build());
  }

  static String encoded(Map<String, String> form) {
    return form.entrySet().stream()
        .map(field -> field.getKey() + "=" + encoded(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static HttpRequest.Builder request(URI address) {
    return HttpRequest.newBuilder(address).timeout(TIMEOUT).header("Accept", "application/json");
  }

  private JsonObject object(URI address, HttpRequest request) {
    try {
      HttpResponse<String> response = send(request);
      JsonObject body = object(response.body());
      if (response.statusCode() == 200) {
        return body;
      }
      String why = body.getString("error_description", body.getString("error", "no reason"));
      if (response.statusCode() < 500) {
        throw new ProblemException(
            Problem.Kind.UNAUTHORIZED, "the identity provider rejected the request: " + why);
      }
      throw unavailable(address, "it returned status " + response.statusCode());
    } catch (IOException | JsonException | ClassCastException e) {
      throw unavailable(address, String.valueOf(e.getMessage()));
    }
  }

  private static JsonObject object(String text) {
    try (JsonReader reader = Json.createReader(new StringReader(text))) {
      return reader.readObject();
    }
  }

  private HttpResponse<String> send(HttpRequest request) throws IOException {
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  static ProblemException unavailable(URI address, String why) {
    return new ProblemException(
        Problem.Kind.UNAVAILABLE,
        "the identity provider is unavailable: " + address.getHost() + ": " + why);
  }
}
