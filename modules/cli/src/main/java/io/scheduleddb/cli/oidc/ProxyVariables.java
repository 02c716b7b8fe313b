package io.scheduleddb.cli.oidc;

import io.scheduleddb.cli.terminal.Terminal;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Selects a proxy by `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, in uppercase or lowercase.
/// Loopback addresses are always reached directly.
final class ProxyVariables extends ProxySelector {
  private static final Pattern PROXY_URL =
      Pattern.compile(
          "(?i)(?:http://|(?!.*://))(?:(?<user>.*)@)?(?<host>[\\w.-]+|\\[[0-9a-f:.]+])"
              + "(?::(?<port>\\d{1,5}))?/?");

  private static final int MAX_PORT = 65_535;

  private final Terminal terminal;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  /// @param authorization the value of `Proxy-Authorization`, or null
  record HttpProxy(String host, int port, @Nullable String authorization) {
    @Override
    public String toString() {
      return host + ":" + port;
    }
  }

  ProxyVariables(Terminal terminal) {
    this.terminal = terminal;
  }

  /// Returns the proxy for `url`, or null for a direct connection. A variable that names an
  /// unsupported kind of proxy only causes a warning, because it may have been set for other
  /// programs.
  @Nullable HttpProxy proxy(URI url) {
    boolean tls = "https".equals(url.getScheme());
    String name = tls ? "HTTPS_PROXY" : "HTTP_PROXY";
    String host = url.getHost().toLowerCase(Locale.ROOT);
    int port = url.getPort() >= 0 ? url.getPort() : tls ? 443 : 80;
    return variable(name).isEmpty() || isDirect(host, port) ? null : parse(name);
  }

  private @Nullable HttpProxy parse(String name) {
    Matcher url = PROXY_URL.matcher(variable(name));
    try {
      if (url.matches()) {
        int port = url.group("port") == null ? 80 : Integer.parseInt(url.group("port"));
        if (port <= MAX_PORT) {
          return new HttpProxy(url.group("host"), port, authorization(url.group("user")));
        }
      }
    } catch (IllegalArgumentException e) {
      // Reported below, without the value, which may contain a password.
    }
    if (reported.add(name)) {
      terminal.say(
          ("Warning: %s is ignored for the identity provider, because it isn't the URL of an HTTP"
                  + " proxy, such as http://user:password@proxy:3128")
              .formatted(name));
    }
    return null;
  }

  private static @Nullable String authorization(@Nullable String user) {
    if (user == null) {
      return null;
    }
    String decoded = URLDecoder.decode(user.replace("+", "%2B"), StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(decoded.getBytes(StandardCharsets.UTF_8));
  }

  private boolean isDirect(String host, int port) {
    InetAddress address = literal(host);
    if (host.equals("localhost") || (address != null && address.isLoopbackAddress())) {
      return true;
    }
    return Pattern.compile("[,\\s]+")
        .splitAsStream(variable("NO_PROXY").toLowerCase(Locale.ROOT))
        .map(entry -> entry.replaceFirst("^([^:]*|\\[.*]):" + port + "$", "$1"))
        .anyMatch(entry ->
            entry.equals("*") || (address == null ? covers(entry, host) : covers(entry, address)));
  }

  /// A domain includes its subdomains, with or without a leading `.` or `*.`.
  private static boolean covers(String entry, String host) {
    String domain = entry.replaceFirst("^\\*?\\.?", "");
    return !domain.isEmpty() && (host.equals(domain) || host.endsWith("." + domain));
  }

  /// Matches an address or a CIDR range.
  private static boolean covers(String entry, InetAddress address) {
    String[] parts = entry.split("/", 2);
    InetAddress network = literal(parts[0]);
    int bits = address.getAddress().length * Byte.SIZE;
    String prefix = parts.length == 1 ? Integer.toString(bits) : parts[1];
    if (network == null
        || network.getClass() != address.getClass()
        || !prefix.matches("\\d{1,3}")) {
      return false;
    }
    BigInteger difference =
        new BigInteger(1, network.getAddress()).xor(new BigInteger(1, address.getAddress()));
    return difference.bitLength() <= bits - Integer.parseInt(prefix);
  }

  private static @Nullable InetAddress literal(String text) {
    try {
      return InetAddress.ofLiteral(text);
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  private String variable(String name) {
    String lowercase = terminal.variable(name.toLowerCase(Locale.ROOT));
    String value = lowercase == null ? terminal.variable(name) : lowercase;
    return value == null ? "" : value;
  }

  @Override
  public List<Proxy> select(URI url) {
    HttpProxy proxy = proxy(url);
    return proxy == null
        ? ProxySelector.getDefault().select(url)
        : List.of(
            new Proxy(
                Proxy.Type.HTTP, InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
  }

  @Override
  public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
    // The request itself reports the failure.
  }
}
