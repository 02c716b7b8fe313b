package io.scheduleddb.api.proxy;

import io.scheduleddb.api.proxy.ProxyServer.Credentials;
import io.scheduleddb.api.proxy.ProxyServer.Protocol;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the URL of a proxy. [java.net.URI] is too strict for that: it rejects underscores in a
/// host and an `@` in a password, both of which other programs accept in `HTTPS_PROXY`.
final class ProxyUrlParser {
  /// The credentials extend to the last `@`.
  private static final Pattern URL =
      Pattern.compile("(?s)(?:([A-Za-z][A-Za-z0-9+.-]*)://)?(?:(.*)@)?([^/?#]*)(.*)");

  private static final Pattern AUTHORITY =
      Pattern.compile("(?:\\[([0-9A-Fa-f.]*:[\\w:.%]+)]|(\\w[\\w.-]{0,252}))(?::(.*))?");

  private ProxyUrlParser() {}

  /// Parses a URL such as `http://user:password@proxy:3128`. The scheme is optional.
  ///
  /// @throws IllegalArgumentException if the URL is invalid. The message gives the reason but
  ///   quotes no part of the URL, because any part of a malformed URL may be the password
  static ProxyServer parse(String url) {
    Matcher parts = URL.matcher(url);
    if (!parts.matches() || !parts.group(4).matches("/?")) {
      throw new IllegalArgumentException("it must have no path, query or fragment");
    }
    Protocol protocol = protocol(parts.group(1));
    Matcher authority = AUTHORITY.matcher(parts.group(3));
    if (!authority.matches()) {
      throw invalidHost();
    }
    return new ProxyServer(
        protocol,
        host(authority.group(1) == null ? authority.group(2) : authority.group(1)),
        port(authority.group(3), protocol),
        credentials(parts.group(2), protocol));
  }

  private static Protocol protocol(@Nullable String scheme) {
    return switch (scheme == null ? "http" : scheme.toLowerCase(Locale.ROOT)) {
      case "http" -> Protocol.HTTP;
      case "https" -> Protocol.HTTPS;
      case "socks5", "socks5h" -> Protocol.SOCKS5;
      default ->
          throw new IllegalArgumentException("its scheme must be http, https, socks5 or socks5h");
    };
  }

  private static String host(String host) {
    try {
      if (AddressLiterals.isLiteral(host)) {
        var _ = InetAddress.ofLiteral(host);
      }
      return host;
    } catch (IllegalArgumentException e) {
      throw invalidHost();
    }
  }

  private static IllegalArgumentException invalidHost() {
    return new IllegalArgumentException(
        "its host must be a name, an IPv4 address or an IPv6 address in brackets");
  }

  private static int port(@Nullable String text, Protocol protocol) {
    if (text == null || text.isEmpty()) {
      return switch (protocol) {
        case HTTP -> 80;
        case HTTPS -> 443;
        case SOCKS5 -> 1080;
      };
    }
    int port = text.matches("\\d{1,5}") ? Integer.parseInt(text) : 0;
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException("its port must be a number from 1 to 65535");
    }
    return port;
  }

  private static @Nullable Credentials credentials(@Nullable String text, Protocol protocol) {
    if (text == null || text.isEmpty()) {
      return null;
    }
    String[] both = text.split(":", 2);
    String password = both.length == 2 ? decoded(both[1], protocol) : "";
    return new Credentials(decoded(both[0], protocol), password);
  }

  private static String decoded(String text, Protocol protocol) {
    String decoded;
    try {
      decoded = URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("a % in its user name or password must be written as %25");
    }
    if (protocol == Protocol.SOCKS5
        && decoded.getBytes(StandardCharsets.UTF_8).length > ProxyServer.MAX_SOCKS_FIELD_BYTES) {
      throw new IllegalArgumentException(
          "its user name and password must each have at most 255 bytes");
    }
    return decoded;
  }
}
