package io.scheduleddb.delivery;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.secret.SecretMask;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.OriginConnection;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.response.PartialResponse;
import jakarta.json.Json;
import jakarta.json.JsonString;
import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParserFactory;
import java.io.IOException;
import java.io.StringReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/// Requests an access token with the client credentials grant (RFC 6749, section 4.4). The request
/// uses the same connection logic as a job's call, so the same egress rules, proxy and certificates
/// apply, and no redirect is followed.
record TokenRequest(OAuthClient client, CallContext context) {
  private static final int MAX_RESPONSE_BYTES = 32 << 10;

  /// A valid access token. Its length is limited because few servers accept a longer header.
  private static final Pattern ACCESS_TOKEN = Pattern.compile("[!-~]{1,8192}");

  /// The lifetime of a token if the response has no `expires_in`.
  private static final Duration DEFAULT_LIFETIME = Duration.ofMinutes(5);

  private static final JsonParserFactory PARSERS = Json.createParserFactory(Map.of());

  /// Names the token endpoint in a message.
  String endpoint() {
    return "OAuth token endpoint " + Origin.of(HttpUrl.of(client.tokenUrl()));
  }

  /// Sends the request on the calling thread.
  ///
  /// @throws TokenRequestException if it fails
  /// @throws InterruptedException if the call that needs the token is aborted
  AccessTokenCache.Issued send() throws InterruptedException {
    OutgoingRequest request = request();
    PartialResponse response = new PartialResponse(MAX_RESPONSE_BYTES, MAX_RESPONSE_BYTES);
    try (OriginConnection connection = context.connect(request.origin())) {
      connection.send(request.bytes());
      var _ = response.receive(request.method(), connection.reader());
    } catch (IOException | BlockedTargetException e) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      throw new TokenRequestException(CallFailure.of(e, endpoint(), response.status() > 0));
    }
    return token(response.status(), members(Objects.toString(response.excerpt(), "")));
  }

  private OutgoingRequest request() {
    List<Header> headers = new ArrayList<>();
    headers.add(new Header("Content-Type", "application/x-www-form-urlencoded"));
    headers.add(new Header("Accept", "application/json"));
    headers.add(new Header("User-Agent", context.userAgent()));
    String form =
        "grant_type=client_credentials"
            + field("scope", client.scope())
            + field("audience", client.audience())
            + field("resource", client.resource());
    switch (client.authentication()) {
      case BASIC -> headers.add(new Header("Authorization", "Basic " + basicCredentials()));
      case POST ->
          form +=
              field("client_id", client.clientId()) + field("client_secret", client.clientSecret());
    }
    return OutgoingRequest.of(
        "POST",
        HttpUrl.of(client.tokenUrl()),
        headers,
        form.getBytes(StandardCharsets.UTF_8),
        context.options().network().proxies());
  }

  private static String field(String name, String value) {
    return value.isEmpty() ? "" : "&" + name + "=" + encoded(value);
  }

  /// Encodes the client ID and secret for HTTP Basic authentication. RFC 6749 requires each of them
  /// to be form-encoded first.
  private String basicCredentials() {
    String pair = encoded(client.clientId()) + ":" + encoded(client.clientSecret());
    return Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /// Returns the members of a response as text, without those that are null, objects or arrays.
  /// Returns an empty map if the response isn't a JSON object. A comma after the last member is
  /// accepted, because hand-written endpoints send it.
  static Map<String, String> members(String response) {
    Map<String, String> members = new HashMap<>();
    String json = response.replaceFirst(",\\s*+}\\s*+$", "}");
    try (JsonParser parser = PARSERS.createParser(new StringReader(json))) {
      parser.next();
      parser
          .getObject()
          .forEach((name, value) -> {
            switch (value.getValueType()) {
              case STRING -> members.put(name, ((JsonString) value).getString());
              case NUMBER, TRUE, FALSE -> members.put(name, value.toString());
              case NULL, OBJECT, ARRAY -> {}
            }
          });
      return Map.copyOf(members);
    } catch (RuntimeException _) {
      // Parsson reports exceeded limits with plain runtime exceptions.
      return Map.of();
    }
  }

  private AccessTokenCache.Issued token(int status, Map<String, String> body) {
    String token = body.getOrDefault("access_token", "");
    if (status / 100 != 2 || token.isEmpty()) {
      throw failure(
          "answered "
              + status
              + (status / 100 == 2 ? " without an access_token" : "")
              + error(body));
    }
    if (!ACCESS_TOKEN.matcher(token).matches()) {
      throw failure("returned an access_token that isn't 1 to 8192 visible ASCII characters");
    }
    // Apigee calls the type BearerToken.
    if (!body.getOrDefault("token_type", "Bearer").matches("(?i)Bearer(Token)?")) {
      throw failure("returned a token_type other than Bearer");
    }
    // Some providers send the number as a string, or with a fraction.
    String seconds = body.getOrDefault("expires_in", "").replaceFirst("\\.\\d*$", "");
    return new AccessTokenCache.Issued(
        token,
        seconds.matches("\\d{1,12}")
            ? Duration.ofSeconds(Long.parseLong(seconds))
            : DEFAULT_LIFETIME);
  }

  /// Quotes only the standard error fields, because the rest of the body may contain a token.
  private String error(Map<String, String> body) {
    StringBuilder text = new StringBuilder();
    for (String field : List.of("error", "error_description")) {
      if (body.containsKey(field)) {
        text.append(": ").append(body.get(field));
      }
    }
    return SecretMask.hide(text.toString(), List.of(client.clientSecret(), basicCredentials()));
  }

  /// Creates the exception for a failed token request. The token endpoint's status isn't reported
  /// as the call's status, because a 410 or 429 would be mistaken for the receiver's request to
  /// pause.
  private TokenRequestException failure(String what) {
    return new TokenRequestException(new CallFailure(ErrorType.UNKNOWN, endpoint() + " " + what));
  }
}
