package io.scheduleddb.cli.oidc;

import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.cli.connection.CaFile;
import io.scheduleddb.cli.connection.LostConnection;
import io.scheduleddb.cli.connection.ResponseDate;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Sends requests to an identity provider.
public final class ProviderConnection implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final int TOO_MANY_REQUESTS = 429;

  private final OidcClient registration;
  private final ProxyVariables proxies;
  private final HttpClient client;
  private @Nullable ProviderEndpoints endpoints;

  /// @param authorities a file with CA certificates to trust in addition to the platform's, or null
  /// @param terminal supplies the proxy variables
  public ProviderConnection(
      OidcClient registration, @Nullable Path authorities, Terminal terminal) {
    this.proxies = new ProxyVariables(terminal);
    this.registration = registration;
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(proxies)
            .followRedirects(HttpClient.Redirect.NEVER)
            .connectTimeout(CONNECT_TIMEOUT);
    if (authorities != null) {
      builder.sslContext(CaFile.withPlatform(authorities));
    }
    client = builder.build();
  }

  /// Returns the CLI's registration at the provider.
  OidcClient registration() {
    return registration;
  }

  ProviderEndpoints endpoints() {
    if (endpoints == null) {
      String base = registration.issuer().replaceFirst("/$", "");
      URI url = address(base + "/.well-known/openid-configuration");
      endpoints =
          ProviderEndpoints.of(send(url, HttpRequest.newBuilder()).body(), registration.issuer());
    }
    return endpoints;
  }

  /// Returns the scopes to request.
  ///
  /// @param offline whether to ask for a refresh token that outlives the browser session. Google
  ///   and Cognito reject the scope `offline_access`, but issue such a token anyway
  String scope(boolean offline) {
    String scope = registration.scope();
    return offline && endpoints().offlineAccess() && !scope.contains("offline_access")
        ? scope + " offline_access"
        : scope;
  }

  /// Requests tokens.
  ///
  /// @throws OauthException if the provider rejects the request
  /// @throws CliException if the provider is unreachable or unavailable
  TokenSet tokens(Map<String, String> form, InstantSource clock) {
    ServerResponse response = post(endpoints().tokens(), form);
    return TokenSet.of(response, registration, clock.instant());
  }

  /// Revokes the refresh token, if the provider supports revocation.
  ///
  /// @throws CliException if the revocation fails
  public void revoke(TokenSet tokens) {
    URI url = endpoints().revocation();
    if (url != null && tokens.refreshToken() != null) {
      try {
        post(url, Map.of("token", tokens.refreshToken(), "token_type_hint", "refresh_token"));
      } catch (OauthException e) {
        // Keycloak returns an error if the token is already invalid, which counts as success.
        if (!e.code().equals("invalid_token")) {
          throw e.explained(registration);
        }
      }
    }
  }

  /// Posts a form, adding the client ID and secret.
  ///
  /// @throws OauthException if the provider rejects the request
  /// @throws CliException if the provider is unreachable or unavailable
  ServerResponse post(URI url, Map<String, String> form) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("client_id", registration.clientId());
    if (!registration.clientSecret().isEmpty()) {
      fields.put("client_secret", registration.clientSecret());
    }
    fields.putAll(form);
    return send(
        url,
        HttpRequest.newBuilder()
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(encoded(fields))));
  }

  static String encoded(Map<String, String> form) {
    return form.entrySet().stream()
        .map(field ->
            field.getKey() + "=" + URLEncoder.encode(field.getValue(), StandardCharsets.UTF_8))
        .collect(Collectors.joining("&"));
  }

  /// @throws CliException if the text is not an HTTP or HTTPS URL
  static URI address(String text) {
    try {
      URI url = URI.create(text);
      if (List.of("http", "https").contains(url.getScheme()) && url.getHost() != null) {
        return url;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new CliException(
        CliException.REFUSED,
        "the identity provider's address \"" + text + "\" is not an HTTP or HTTPS URL");
  }

  private ServerResponse send(URI url, HttpRequest.Builder request) {
    ProxyServer proxy = proxies.proxy(url);
    if (proxy != null && proxy.authorization() != null) {
      request.header("Proxy-Authorization", proxy.authorization());
    }
    try {
      return parse(
          client.send(
              request
                  .uri(url)
                  .header("Accept", "application/json")
                  .timeout(RESPONSE_TIMEOUT)
                  .build(),
              BodyHandlers.ofString()));
    } catch (IOException e) {
      String route = proxy == null ? "" : " through the proxy " + proxy;
      throw unavailable("is unreachable" + route + ": " + LostConnection.reason(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable("had not responded when the request was interrupted");
    }
  }

  private ServerResponse parse(HttpResponse<String> response) {
    int status = response.statusCode();
    if (status >= 500 || status == TOO_MANY_REQUESTS) {
      throw unavailable("is unavailable: status " + status);
    }
    JsonObject body = body(response.body());
    String error = JsonFields.text(body, "error");
    if (!error.isEmpty()) {
      throw new OauthException(error, JsonFields.text(body, "error_description"));
    }
    if (status / 100 != 2) {
      throw new CliException(
          CliException.REFUSED,
          "the identity provider %s returned status %d for %s"
              .formatted(registration.issuer(), status, response.uri().getPath()));
    }
    return new ServerResponse(status, "", ResponseDate.of(response.headers()), body);
  }

  /// Parses a body. Returns an empty object if it is not JSON or is absent, as after a revocation.
  private static JsonObject body(String text) {
    try {
      return JsonDocuments.JSON.createReader(new StringReader(text)).readObject();
    } catch (JsonException e) {
      return JsonObject.EMPTY_JSON_OBJECT;
    }
  }

  private CliException unavailable(String what) {
    return new CliException(
        CliException.UNAVAILABLE, "the identity provider " + registration.issuer() + " " + what);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
