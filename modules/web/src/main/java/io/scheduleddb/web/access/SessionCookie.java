package io.scheduleddb.web.access;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.IdentityProvider;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The dashboard's session cookie. It holds the user's API key or identity provider token and is
/// hidden from scripts. Because the server keeps no session state, every node accepts the cookie,
/// and the session ends when the key is deleted or the token expires.
///
/// A long token, such as one that lists many groups, is split over several cookies. Each part
/// except the last ends with `~`, so that cookies left over from an earlier session are never
/// appended to the token.
///
/// To prevent cross-site request forgery, the cookie authenticates a write only if the request has
/// an `X-Requested-With` header, which other sites can't add.
public final class SessionCookie {
  private static final String NAME = "scheduled-db-session";
  private static final String CONTINUED = "~";
  private static final HeaderName REQUESTED_WITH = HeaderNames.create("X-Requested-With");
  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD");

  /// Browsers limit a cookie to 4,096 bytes, including its name and attributes.
  private static final int MAX_PART_CHARS = 3_700;

  /// Enough for a token with 200 groups, the most that Entra ID sends. This leaves 3 KB of the 16
  /// KB header limit for a request's other headers.
  private static final int MAX_TOKEN_CHARS = 13_000;

  private static final int MAX_PARTS = Math.ceilDiv(MAX_TOKEN_CHARS, MAX_PART_CHARS);

  private SessionCookie() {}

  /// Returns the `Set-Cookie` values that start a session.
  ///
  /// @param root the API's external URL, which sets the cookie's path
  public static List<String> opening(String key, ServerRequest request, URI root) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    boolean plain = IdentityProvider.isToken(key);
    String value = plain ? key : Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    if (value.length() > MAX_TOKEN_CHARS) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          ("the identity provider's token has %d characters, but a session holds at most %d:"
                  + " configure the provider to omit unneeded claims, such as unrelated groups")
              .formatted(value.length(), MAX_TOKEN_CHARS));
    }
    List<String> cookies = new ArrayList<>();
    for (int start = 0; start < value.length(); start += MAX_PART_CHARS) {
      int end = Math.min(value.length(), start + MAX_PART_CHARS);
      String part = value.substring(start, end) + (end < value.length() ? CONTINUED : "");
      cookies.add(cookie(cookies.size(), part, root));
    }
    return withRestExpired(cookies, request, root);
  }

  /// Returns the `Set-Cookie` values that end a session.
  public static List<String> closing(ServerRequest request, URI root) {
    return withRestExpired(List.of(expired(0, root)), request, root);
  }

  /// Returns `first`, followed by cookies that delete any later parts that the browser still has.
  private static List<String> withRestExpired(List<String> first, ServerRequest request, URI root) {
    List<String> cookies = new ArrayList<>(first);
    for (int index = first.size(); index < MAX_PARTS; index++) {
      if (!part(request, index).isEmpty()) {
        cookies.add(expired(index, root));
      }
    }
    return cookies;
  }

  private static String expired(int index, URI root) {
    return cookie(index, "", root) + "; Max-Age=0";
  }

  private static String cookie(int index, String value, URI root) {
    String secure = "https".equals(root.getScheme()) ? "; Secure" : "";
    return "%s=%s; Path=%s; HttpOnly; SameSite=Strict%s"
        .formatted(name(index), value, root.getPath(), secure);
  }

  private static String name(int index) {
    return index == 0 ? NAME : NAME + "-" + (index + 1);
  }

  private static String part(ServerRequest request, int index) {
    return request.headers().contains(HeaderNames.COOKIE)
        ? request.headers().cookies().first(name(index)).orElse("")
        : "";
  }

  /// Returns the key or token in the request's cookies, or null if there is no usable one.
  static @Nullable String key(ServerRequest request) {
    boolean trusted =
        SAFE_METHODS.contains(request.prologue().method().text())
            || request.headers().contains(REQUESTED_WITH);
    String value = trusted ? part(request, 0) : "";
    for (int index = 1; index < MAX_PARTS && value.endsWith(CONTINUED); index++) {
      value = value.substring(0, value.length() - CONTINUED.length()) + part(request, index);
    }
    if (IdentityProvider.isToken(value)) {
      return value;
    }
    try {
      return value.isEmpty()
          ? null
          : new String(Base64.getUrlDecoder().decode(value), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
