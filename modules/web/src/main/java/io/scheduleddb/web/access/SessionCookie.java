package io.scheduleddb.web.access;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.IdentityProvider;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The dashboard's session cookie. It holds the user's API key or identity provider token and is
/// hidden from scripts. Because the server keeps no session state, every node accepts the cookie,
/// and the session ends when the key is deleted or the token expires.
///
/// To prevent cross-site request forgery, the cookie authenticates a write only if the request has
/// an `X-Requested-With` header, which other sites can't add.
public final class SessionCookie {
  private static final String NAME = "scheduled-db-session";
  private static final HeaderName REQUESTED_WITH = HeaderNames.create("X-Requested-With");
  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD");

  /// The browsers' size limit for a cookie, including its name and attributes.
  private static final int MAX_LENGTH = 4_096;

  private SessionCookie() {}

  /// Returns the `Set-Cookie` value that starts a session.
  ///
  /// @param root the API's external URL, which sets the cookie's path
  public static String opening(String key, URI root) {
    byte[] bytes = key.getBytes(StandardCharsets.UTF_8);
    boolean plain = IdentityProvider.isToken(key);
    String cookie =
        cookie(plain ? key : Base64.getUrlEncoder().withoutPadding().encodeToString(bytes), root);
    if (cookie.length() > MAX_LENGTH) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          ("the identity provider's token has %d characters, too many for a cookie: configure the"
                  + " provider to omit unneeded claims, such as unrelated groups")
              .formatted(key.length()));
    }
    return cookie;
  }

  public static String closing(URI root) {
    return cookie("", root) + "; Max-Age=0";
  }

  private static String cookie(String value, URI root) {
    String secure = "https".equals(root.getScheme()) ? "; Secure" : "";
    return NAME + "=" + value + "; Path=" + root.getPath() + "; HttpOnly; SameSite=Strict" + secure;
  }

  /// Returns the key or token in the request's cookie, or null if there is no usable one.
  static @Nullable String key(ServerRequest request) {
    boolean trusted =
        SAFE_METHODS.contains(request.prologue().method().text())
            || request.headers().contains(REQUESTED_WITH);
    String value =
        trusted && request.headers().contains(HeaderNames.COOKIE)
            ? request.headers().cookies().first(NAME).orElse("")
            : "";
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
