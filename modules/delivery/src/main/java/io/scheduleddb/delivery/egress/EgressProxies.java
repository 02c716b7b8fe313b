package io.scheduleddb.delivery.egress;

import io.scheduleddb.delivery.connection.Origin;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Selects the proxy for each receiver.
public final class EgressProxies {
  /// Uses no proxy.
  public static final EgressProxies NONE = new EgressProxies(null, null, List.of());

  private final @Nullable ProxyServer plain;
  private final @Nullable ProxyServer encrypted;
  private final List<EgressPattern> direct;

  /// @param plain the proxy for HTTP, or null
  /// @param encrypted the proxy for HTTPS, or null
  /// @param direct the receivers that bypass the proxies
  private EgressProxies(
      @Nullable ProxyServer plain, @Nullable ProxyServer encrypted, List<EgressPattern> direct) {
    this.plain = plain;
    this.encrypted = encrypted;
    this.direct = direct;
  }

  /// Uses one proxy for all receivers.
  ///
  /// @throws IllegalArgumentException if `url` is not a proxy URL
  public static EgressProxies of(String url) {
    ProxyServer proxy = ProxyServer.of(url);
    return new EgressProxies(proxy, proxy, List.of());
  }

  /// Reads `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`, in uppercase or lowercase.
  ///
  /// @throws IllegalArgumentException if a variable is invalid; the message names it
  public static EgressProxies of(Map<String, String> environment) {
    return new EgressProxies(
        proxy(environment, "HTTP_PROXY"), proxy(environment, "HTTPS_PROXY"), direct(environment));
  }

  private static @Nullable ProxyServer proxy(Map<String, String> environment, String name) {
    String url = value(environment, name);
    try {
      return url.isEmpty() ? null : ProxyServer.of(url);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(name + " isn't the URL of a proxy", e);
    }
  }

  private static List<EgressPattern> direct(Map<String, String> environment) {
    return Arrays.stream(value(environment, "NO_PROXY").split("[,\\s]+"))
        .filter(text -> !text.isEmpty())
        .flatMap(EgressProxies::patterns)
        .toList();
  }

  /// Parses a `NO_PROXY` entry. A domain includes its subdomains, with or without a leading dot.
  private static Stream<EgressPattern> patterns(String text) {
    try {
      String name = text.startsWith(".") ? text.substring(1) : text;
      boolean isDomain = !name.startsWith("*") && name.matches(".*[A-Za-z].*") && !isAddress(name);
      return isDomain
          ? Stream.of(EgressPattern.of(name), EgressPattern.of("*." + name))
          : Stream.of(EgressPattern.of(name));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "NO_PROXY has \"" + text + "\", which is not a valid host", e);
    }
  }

  /// Returns whether this is an IPv6 address. A host name has at most one colon.
  private static boolean isAddress(String name) {
    return name.indexOf(':') != name.lastIndexOf(':');
  }

  private static String value(Map<String, String> environment, String name) {
    String lowercase = environment.getOrDefault(name.toLowerCase(Locale.ROOT), "");
    return (lowercase.isBlank() ? environment.getOrDefault(name, "") : lowercase).strip();
  }

  /// Returns the proxy for a receiver, or null for a direct connection.
  public @Nullable ProxyServer of(boolean tls, String host, int port) {
    Origin origin = new Origin(tls, host, port);
    ProxyServer proxy = tls ? encrypted : plain;
    return proxy == null || direct.stream().anyMatch(each -> each.hasOrigin(origin)) ? null : proxy;
  }
}
