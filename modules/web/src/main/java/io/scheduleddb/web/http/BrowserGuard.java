package io.scheduleddb.web.http;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Rejects requests that a browser sends on behalf of another site. Such requests are dangerous
/// because the browser may be able to reach a node that the site itself can't, and may
/// automatically add a proxy's password or a client certificate.
///
/// - **Cross-site request forgery.** Browsers identify cross-site requests with `Sec-Fetch-Site`.
///   If the URL is neither HTTPS nor local, they send only `Origin`. Other clients send neither
///   header.
/// - **DNS rebinding.** If a site points its own host name at a node's address, the browser treats
///   the node as part of that site. Only the `Host` header reveals the attack.
///
/// A page can add a custom header to a cross-origin request only after a CORS preflight, which
/// nodes never grant. A custom header therefore rules out cross-site request forgery, but not DNS
/// rebinding.
///
/// @param hosts the names accepted in `Host`, in lowercase, each with an optional leading `*.`;
///   null to accept any
/// @param origins the origins whose pages may make changes, in the format of the `Origin` header
/// @param keysRequired whether every change needs an API key or token
public record BrowserGuard(@Nullable Set<String> hosts, Set<String> origins, boolean keysRequired) {
  private static final HeaderName FETCH_SITE = HeaderNames.create("Sec-Fetch-Site");
  private static final HeaderName REQUESTED_WITH = HeaderNames.create("X-Requested-With");
  private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

  /// `none` marks a request that the user started, for example in a browser extension.
  private static final Set<String> OWN_SITES = Set.of("same-origin", "none");

  private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");

  /// Hosts that browsers never look up in DNS, so that no site can rebind them.
  private static final Pattern FIXED_HOST =
      Pattern.compile("\\d+(\\.\\d+){3}|\\[[^]]*]|(.*\\.)?localhost");

  private static final int MAX_SHOWN_CHARS = 300;

  /// @throws ProblemException if the request is rejected
  void check(String method, ServerRequestHeaders headers) {
    String host = value(headers, HeaderNames.HOST);
    if (!isAllowedHost(host)) {
      throw new ProblemException(
          Problem.Code.HOST_NOT_ALLOWED,
          "this node doesn't serve the host \"%s\": use localhost or an IP address, or add the name to HTTP_ALLOWED_HOSTS"
              .formatted(shown(host)));
    }
    if (!SAFE_METHODS.contains(method) && isCrossOrigin(headers) && !isExempt(headers)) {
      String origin = value(headers, HeaderNames.ORIGIN);
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "a web page from another origin%s can't make changes: use the dashboard, or add the origin to HTTP_ALLOWED_ORIGINS"
              .formatted(origin.isEmpty() ? "" : " (" + shown(origin) + ")"));
    }
  }

  private boolean isAllowedHost(String header) {
    if (hosts == null || header.isEmpty()) {
      return true;
    }
    String name = PORT.matcher(header).replaceFirst("");
    return FIXED_HOST.matcher(name).matches()
        || hosts.contains(name)
        || hosts.stream().anyMatch(it -> it.startsWith("*.") && name.endsWith(it.substring(1)));
  }

  private static boolean isCrossOrigin(ServerRequestHeaders headers) {
    String site = value(headers, FETCH_SITE);
    if (!site.isEmpty()) {
      return !OWN_SITES.contains(site);
    }
    String origin = value(headers, HeaderNames.ORIGIN);
    // A proxy may replace `Host` without reporting the original, so the dashboard's
    // `X-Requested-With` header is also accepted. Its value must be `dashboard`, because Android's
    // WebView adds that header to all requests.
    return !origin.isEmpty()
        && !isOriginOf(origin, value(headers, HeaderNames.HOST))
        && !isOriginOf(origin, PublicLinks.forwardedAuthority(headers))
        && !value(headers, REQUESTED_WITH).equals("dashboard");
  }

  /// Accepts both schemes, because a proxy may terminate TLS.
  private static boolean isOriginOf(String origin, String authority) {
    return origin.equals("http://" + authority.replaceFirst(":80$", ""))
        || origin.equals("https://" + authority.replaceFirst(":443$", ""));
  }

  /// A browser never adds a bearer token by itself, so a page that sends a valid token is a
  /// legitimate API client, not a forgery.
  private boolean isExempt(ServerRequestHeaders headers) {
    return origins.contains(value(headers, HeaderNames.ORIGIN))
        || (keysRequired && value(headers, HeaderNames.AUTHORIZATION).startsWith("bearer "));
  }

  private static String value(ServerRequestHeaders headers, HeaderName name) {
    return headers.contains(name) ? headers.get(name).get().strip().toLowerCase(Locale.ROOT) : "";
  }

  private static String shown(String text) {
    return text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "…" : text;
  }
}
