package io.scheduleddb.cli.oidc;

import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.cli.terminal.Terminal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Selects a proxy by `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`, as a node does. Loopback
/// addresses are always reached directly.
final class ProxyVariables extends ProxySelector {
  private static final String LOOPBACK = "localhost,127.0.0.0/8,::1,";

  private final Terminal terminal;
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  ProxyVariables(Terminal terminal) {
    this.terminal = terminal;
  }

  /// Returns the proxy for `url`, or null for a direct connection. A variable that names an
  /// unsupported kind of proxy only causes a warning, because it may have been set for other
  /// programs.
  @Nullable ProxyServer proxy(URI url) {
    boolean tls = "https".equals(url.getScheme());
    String name = tls ? "HTTPS_PROXY" : "HTTP_PROXY";
    String host = url.getHost().replaceAll("[\\[\\]]", "");
    int port = url.getPort() >= 0 ? url.getPort() : tls ? 443 : 80;
    var variables = Map.of(name, variable(name), "NO_PROXY", LOOPBACK + variable("NO_PROXY"));
    try {
      ProxyServer proxy = EgressProxies.of(variables).of(tls, host, port);
      if (proxy == null || proxy.protocol() == ProxyServer.Protocol.HTTP) {
        return proxy;
      }
    } catch (IllegalArgumentException _) {
      // Reported below, like a kind of proxy that the JDK's client can't use.
    }
    if (reported.add(name)) {
      terminal.say(
          ("Warning: %s is ignored for the identity provider, because it isn't the URL of an HTTP"
                  + " proxy, such as http://user:password@proxy:3128")
              .formatted(name));
    }
    return null;
  }

  private String variable(String name) {
    String lowercase = terminal.variable(name.toLowerCase(Locale.ROOT));
    return Objects.requireNonNullElse(lowercase == null ? terminal.variable(name) : lowercase, "");
  }

  @Override
  public List<Proxy> select(URI url) {
    ProxyServer proxy = proxy(url);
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
