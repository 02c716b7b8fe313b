package io.scheduleddb.api.proxy;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Selects the proxy for each receiver.
public final class EgressProxies {
  /// Uses no proxy.
  public static final EgressProxies NONE = new EgressProxies(null, null, NoProxyList.EMPTY);

  private final @Nullable ProxyServer plain;
  private final @Nullable ProxyServer encrypted;
  private final NoProxyList direct;

  /// @param plain the proxy for HTTP, or null
  /// @param encrypted the proxy for HTTPS, or null
  /// @param direct the receivers that bypass the proxies
  private EgressProxies(
      @Nullable ProxyServer plain, @Nullable ProxyServer encrypted, NoProxyList direct) {
    this.plain = plain;
    this.encrypted = encrypted;
    this.direct = direct;
  }

  /// Uses one proxy for all receivers.
  ///
  /// @throws IllegalArgumentException if `url` is not a proxy URL; the message gives the reason and
  ///   is safe to log
  public static EgressProxies of(String url) {
    ProxyServer proxy = ProxyUrlParser.parse(url);
    return new EgressProxies(proxy, proxy, NoProxyList.EMPTY);
  }

  /// Reads `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`, in uppercase or lowercase.
  ///
  /// @throws IllegalArgumentException if a proxy URL is invalid; the message names the variable
  public static EgressProxies of(Map<String, String> environment) {
    return new EgressProxies(
        proxy(environment, "HTTP_PROXY"),
        proxy(environment, "HTTPS_PROXY"),
        NoProxyList.parse(value(environment, "NO_PROXY")));
  }

  private static @Nullable ProxyServer proxy(Map<String, String> environment, String name) {
    String url = value(environment, name);
    try {
      return url.isEmpty() ? null : ProxyUrlParser.parse(url);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + " isn't the URL of a proxy: " + e.getMessage(), e);
    }
  }

  /// Returns the entries of `NO_PROXY` that have no effect because they can't be parsed.
  public List<String> ignoredEntries() {
    return direct.ignored();
  }

  private static String value(Map<String, String> environment, String name) {
    String lowercase = environment.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    return (lowercase.isBlank() ? environment.getOrDefault(name, "") : lowercase).strip();
  }

  /// Returns the proxy for a receiver, or null for a direct connection.
  public @Nullable ProxyServer of(boolean tls, String host, int port) {
    ProxyServer proxy = tls ? encrypted : plain;
    return proxy == null || direct.contains(host, port) ? null : proxy;
  }
}
