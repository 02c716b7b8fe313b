package io.scheduleddb.identity;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.identity.ProviderNetwork.HttpProxy;
import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// Sends HTTP requests to one identity provider. Thread-safe.
final class ProviderClient {
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  private final ProviderNetwork network;
  private final boolean proxied;
  private final HttpClient http;

  /// A response from `address`.
  record Response(URI address, int status, String body) {
    JsonObject json() throws IOException {
      try (JsonReader reader = Json.createReader(new StringReader(body))) {
        return reader.readObject();
      } catch (JsonException | IllegalStateException e) {
        throw new IOException(address + " returned status " + status + " without a JSON object", e);
      }
    }
  }

  /// @throws IllegalArgumentException if the issuer's CA file can't be used
  ProviderClient(ProviderNetwork network, KeyLocation location) {
    this.network = network;
    this.proxied = location.proxied();
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(new Proxies())
            .followRedirects(
                location.tokenFile() == null
                    ? HttpClient.Redirect.NORMAL
                    : HttpClient.Redirect.NEVER);
    SSLContext tls = network.tls(location.authorities());
    http = tls == null ? builder.build() : builder.sslContext(tls).build();
  }

  /// Fetches a document.
  ///
  /// @param authorization the value of the `Authorization` header, or null
  /// @throws IOException unless the status is 200
  Response get(URI address, @Nullable String authorization) throws IOException {
    Response response = send(address, HttpRequest.newBuilder(), authorization);
    if (response.status() != 200) {
      throw new IOException(address + " returned status " + response.status() + route(address));
    }
    return response;
  }

  /// Posts a form.
  ///
  /// @param authorization the value of the `Authorization` header, or null
  Response post(URI address, Map<String, String> form, @Nullable String authorization)
      throws IOException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder()
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(encoded(form)));
    return send(address, request, authorization);
  }

  private Response send(URI address, HttpRequest.Builder request, @Nullable String authorization)
      throws IOException {
    // A Kubernetes API server serves its keys only as `application/jwk-set+json`.
    request.uri(address).header("Accept", "application/json, application/jwk-set+json");
    if (authorization != null) {
      request.header("Authorization", authorization);
    }
    HttpProxy proxy = proxy(address);
    if (proxy != null && proxy.authorization() != null) {
      request.header("Proxy-Authorization", proxy.authorization());
    }
    // The timeout is applied to the future, because `HttpRequest`'s own timeout stops counting when
    // the response headers arrive.
    Future<HttpResponse<String>> pending =
        http.sendAsync(
            request.build(), BodyHandlers.limiting(BodyHandlers.ofString(), MAX_RESPONSE_BYTES));
    long seconds = network.timeout().toSeconds();
    try {
      HttpResponse<String> response = pending.get(seconds, TimeUnit.SECONDS);
      return new Response(address, response.statusCode(), response.body());
    } catch (ExecutionException e) {
      throw new IOException(address + ": " + reason(e.getCause()) + route(address), e);
    } catch (TimeoutException e) {
      throw new IOException(address + ": no response within " + seconds + " s" + route(address), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      if (!pending.isDone()) {
        pending.cancel(true);
      }
    }
  }

  private static String reason(@Nullable Throwable failure) {
    return failure instanceof ConnectException
        ? "can't connect"
        : failure == null || failure.getMessage() == null ? "" + failure : failure.getMessage();
  }

  private String route(URI address) {
    return proxy(address) == null ? "" : " (through the proxy; see OIDC_PROXY)";
  }

  private @Nullable HttpProxy proxy(URI address) {
    return proxied ? network.proxy(address) : null;
  }

  /// Uses the configured proxy, and otherwise the JVM's proxy properties.
  private final class Proxies extends ProxySelector {
    @Override
    public List<Proxy> select(URI address) {
      HttpProxy proxy = proxy(address);
      if (proxy == null) {
        return proxied ? ProxySelector.getDefault().select(address) : List.of(Proxy.NO_PROXY);
      }
      return List.of(
          new Proxy(
              Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
    }

    @Override
    public void connectFailed(URI address, SocketAddress proxy, IOException failure) {
      // The request itself reports the failure.
    }
  }

  static String encoded(Map<String, String> form) {
    return form.entrySet().stream()
        .map(field -> field.getKey() + "=" + encoded(field.getValue()))
        .collect(Collectors.joining("&"));
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  static ProblemException unavailable(String why) {
    return new ProblemException(
        Problem.Kind.UNAVAILABLE, "the identity provider is unavailable: " + why);
  }
}
