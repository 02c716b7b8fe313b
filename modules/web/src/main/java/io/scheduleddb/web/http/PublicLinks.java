package io.scheduleddb.web.http;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.ServerRequestHeaders;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Rewrites `Location` and `Link` headers so that they use the server's external URL. That URL is
/// `publicUrl` if it is set, and otherwise comes from a proxy's `Forwarded` or `X-Forwarded-*`
/// headers. If neither is available, `Location` and `Link` contain only paths, which the client
/// resolves against the request URL.
///
/// Any client can forge the proxy headers. That is harmless, because they affect only that client's
/// own response, and caches aren't allowed to store it.
///
/// @param publicUrl the configured URL, without a trailing slash; null if there is none
public record PublicLinks(@Nullable String publicUrl) {
  private static final HeaderName PREFIX = HeaderNames.create("X-Forwarded-Prefix");
  private static final Pattern HOST =
      Pattern.compile("([A-Za-z0-9._-]{1,253}|\\[[0-9A-Fa-f:.]{2,45}])(:\\d{1,5})?");
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._~!$&'()*+,;=:@%-]+)*");
  private static final Pattern PORT = Pattern.compile("\\d{1,5}");

  /// A parameter of `Forwarded`, quoted or not.
  private static final Pattern PARAMETER =
      Pattern.compile("(?i)(?:^|;)\\s*(proto|host)\\s*=\\s*(?:\"([^\"]*)\"|([^;\"\\s]*))");

  /// Rewrites a `Location` or `Link` header to use the external URL. Returns any other header
  /// unchanged.
  Header seenBy(ServerRequestHeaders client, Header header) {
    boolean location = header.headerName().equals(HeaderNames.LOCATION);
    if (!location && !header.headerName().equals(HeaderNames.LINK)) {
      return header;
    }
    String base = publicUrl == null ? forwardedBase(client) : publicUrl;
    String value = header.get();
    return base.isEmpty()
        ? header
        : HeaderValues.create(
            header.headerName(), location ? base + value : "<" + base + value.substring(1));
  }

  /// Returns the host and port that proxies report, or an empty string.
  static String forwardedAuthority(ServerRequestHeaders headers) {
    String base = forwardedBase(headers);
    return base.startsWith("http") ? base.split("/", 4)[2] : "";
  }

  /// Returns the base that proxies report: a URL, only a path, or an empty string. If a header has
  /// several values, the first is from the proxy nearest to the client.
  private static String forwardedBase(ServerRequestHeaders headers) {
    if (!headers.contains(HeaderNames.X_FORWARDED_HOST)
        && !headers.contains(HeaderNames.FORWARDED)
        && !headers.contains(PREFIX)) {
      return "";
    }
    String host = first(headers, HeaderNames.X_FORWARDED_HOST);
    String scheme = first(headers, HeaderNames.X_FORWARDED_PROTO);
    Matcher forwarded = PARAMETER.matcher(first(headers, HeaderNames.FORWARDED));
    while (forwarded.find()) {
      String value = forwarded.group(2) == null ? forwarded.group(3) : forwarded.group(2);
      if (forwarded.group(1).equalsIgnoreCase("host")) {
        host = value;
      } else {
        scheme = value;
      }
    }
    String path = path(headers);
    Matcher known = HOST.matcher(host);
    if (!known.matches()) {
      return path;
    }
    String port = first(headers, HeaderNames.X_FORWARDED_PORT);
    boolean secure = scheme.isEmpty() ? port.equals("443") : scheme.equalsIgnoreCase("https");
    boolean omitPort = known.group(2) != null || port.equals(secure ? "443" : "80");
    String suffix = omitPort || !PORT.matcher(port).matches() ? "" : ":" + port;
    return (secure ? "https://" : "http://") + host.toLowerCase(Locale.ROOT) + suffix + path;
  }

  /// Joins the path prefixes. Each proxy that strips a prefix appends it to the header.
  private static String path(ServerRequestHeaders headers) {
    if (!headers.contains(PREFIX)) {
      return "";
    }
    StringBuilder path = new StringBuilder();
    headers.values(PREFIX).stream()
        .flatMap(line -> Arrays.stream(line.split(",")))
        .map(part -> part.strip().replaceFirst("/$", ""))
        .forEach(path::append);
    return PATH.matcher(path).matches() ? path.toString() : "";
  }

  private static String first(ServerRequestHeaders headers, HeaderName name) {
    return headers.contains(name) ? headers.get(name).get().split(",", 2)[0].strip() : "";
  }
}
