package io.scheduleddb.api.job;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.secret.SecretText;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The OAuth 2.0 client credentials (RFC 6749, section 4.4) that are used to get an access token
/// for a call.
///
/// @param clientSecret a `{secret:NAME}` placeholder, which is replaced with the secret's value
///   only while a call is being made
/// @param scope space-separated scopes; empty for none
/// @param audience the `audience` parameter, which Auth0 requires; empty for none
/// @param resource the `resource` parameter (RFC 8707); empty for none
/// @param origin for a queue, the scheme, host and port that may receive the token; empty for a job
public record OAuthClient(
    String tokenUrl,
    String clientId,
    String clientSecret,
    Authentication authentication,
    String scope,
    String audience,
    String resource,
    String origin) {
  private static final int FIELDS = 8;

  /// How the client ID and secret are sent. The constant names are persisted, so don't rename them.
  public enum Authentication {
    /// In the `Authorization` header.
    BASIC,
    /// In the form-encoded request body.
    POST
  }

  /// Returns the OAuth client to use for a call, or null if the call sends no access token.
  ///
  /// A queue's client is used only for calls to the client's `origin`. Otherwise, anyone who can
  /// add a job to the queue could have the token sent to their own receiver.
  ///
  /// @param queue the settings of the job's queue, or null
  public static @Nullable OAuthClient of(Target target, @Nullable Queue queue) {
    OAuthClient inherited = queue == null ? null : queue.oauth();
    if (target.proof().oauth() != null || inherited == null) {
      return target.proof().oauth();
    }
    boolean applies =
        target instanceof Target.Http http
            && target.proof().audience() == null
            && !hasAuthorization(target.headers())
            && HttpUrl.of(SecretText.blank(http.url())).hasOriginOf(HttpUrl.of(inherited.origin));
    return applies ? inherited : null;
  }

  /// Returns whether `headers` include `Authorization`, the header that would carry the token.
  public static boolean hasAuthorization(List<Target.Header> headers) {
    return headers.stream().anyMatch(header -> header.name().equalsIgnoreCase("Authorization"));
  }

  public OAuthClient withSecret(String other) {
    return new OAuthClient(
        tokenUrl, clientId, other, authentication, scope, audience, resource, origin);
  }

  /// Returns the approximate size in characters.
  int length() {
    return tokenUrl.length()
        + clientId.length()
        + scope.length()
        + audience.length()
        + resource.length();
  }

  /// Returns the stored form: the form-encoded fields, separated by spaces.
  public String text() {
    return Stream.of(
            tokenUrl,
            clientId,
            clientSecret,
            authentication.name(),
            scope,
            audience,
            resource,
            origin)
        .map(field -> URLEncoder.encode(field, StandardCharsets.UTF_8))
        .collect(Collectors.joining(" "));
  }

  /// Parses the output of [#text].
  public static OAuthClient parse(String text) {
    List<String> fields =
        Stream.of(text.split(" ", -1))
            .map(field -> URLDecoder.decode(field, StandardCharsets.UTF_8))
            .toList();
    Invariant.check(fields.size() == FIELDS, "fields of an OAuth client", fields.size());
    return new OAuthClient(
        fields.get(0),
        fields.get(1),
        fields.get(2),
        Authentication.valueOf(fields.get(3)),
        fields.get(4),
        fields.get(5),
        fields.get(6),
        fields.get(7));
  }

  /// Like [#parse], but returns null if `text` is null.
  public static @Nullable OAuthClient parseOrNull(@Nullable String text) {
    return text == null ? null : parse(text);
  }

  /// Like [#text], but returns null if `client` is null.
  public static @Nullable String textOrNull(@Nullable OAuthClient client) {
    return client == null ? null : client.text();
  }

  /// Omits the secret.
  @Override
  public String toString() {
    return "OAuthClient[" + clientId + "]";
  }
}
