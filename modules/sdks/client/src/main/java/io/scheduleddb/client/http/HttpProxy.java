package io.scheduleddb.client.http;

import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A forward proxy, with optional credentials for Basic authentication. */
public final class HttpProxy {
  private static final String DISABLED_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

  private final URI url;

  private HttpProxy(URI url) {
    this.url = url;
  }

  /** Parses a URL. An error message never contains its password. */
  public static HttpProxy of(String text) {
    try {
      URI url = URI.create(text.replaceFirst("/$", ""));
      if ("http".equals(url.getScheme())
          && url.getHost() != null
          && url.getPort() <= 65_535
          && url.getPath().isEmpty()
          && url.getQuery() == null
          && url.getFragment() == null) {
        return new HttpProxy(url);
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "invalid proxy \"%s\": expected http://[USER:PASSWORD@]HOST[:PORT]"
            .formatted(text.replaceFirst("(?s)^(\\w+://)?.*@", "$1***@")));
  }

  /** Returns a selector that sends all requests through this proxy. */
  public ProxySelector selector() {
    return ProxySelector.of(
        InetSocketAddress.createUnresolved(url.getHost(), url.getPort() < 0 ? 80 : url.getPort()));
  }

  /**
   * Returns the headers for requests to these nodes. Unlike an {@code Authenticator}, a header
   * doesn't interfere with the API key.
   *
   * @throws IllegalStateException if the JDK would silently drop the credentials
   */
  public Map<String, String> headers(List<URI> nodes) {
    String user = url.getUserInfo();
    if (user == null) {
      return Map.of();
    }
    if (nodes.stream().anyMatch(node -> node.getScheme().equals("https"))
        && System.getProperty(DISABLED_SCHEMES, "basic")
            .toLowerCase(Locale.ROOT)
            .contains("basic")) {
      throw new IllegalStateException(
          "Java sends a proxy's password for https URLs only if it is started with -D"
              + DISABLED_SCHEMES
              + "=\"\"");
    }
    byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(StandardCharsets.UTF_8);
    return Map.of(
        "Proxy-Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
  }
}
