package io.scheduleddb.server.config;

import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.identity.ProviderNetwork;
import io.scheduleddb.server.credentials.EgressTls;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The network settings for requests to identity providers. These requests use the same CAs as
/// calls to receivers and, by default, the same proxy.
///
/// @param egressAuthorities the value of `EGRESS_CA_FILE`, or null
record IdentityNetwork(@Nullable Path egressAuthorities, EgressProxies proxies)
    implements ProviderNetwork {

  /// @throws InvalidSettingException if a setting is invalid
  static IdentityNetwork read(SettingSource settings) {
    return new IdentityNetwork(settings.file(Setting.EGRESS_CA_FILE), proxies(settings));
  }

  private static EgressProxies proxies(SettingSource settings) {
    String value = settings.get(Setting.OIDC_PROXY);
    if ("none".equalsIgnoreCase(value)) {
      return EgressProxies.NONE;
    }
    return EgressSettings.proxies(
        settings, value == null ? Setting.EGRESS_PROXY : Setting.OIDC_PROXY);
  }

  @Override
  public @Nullable SSLContext tls(@Nullable Path authorities) {
    Path file = authorities == null ? egressAuthorities : authorities;
    try {
      return file == null ? null : EgressTls.of(file, Map.of());
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the CA file " + file + " can't be used: " + e.getMessage(), e);
    }
  }

  @Override
  public @Nullable HttpProxy proxy(URI url) {
    boolean tls = "https".equalsIgnoreCase(url.getScheme());
    int port = url.getPort() >= 0 ? url.getPort() : tls ? 443 : 80;
    ProxyServer proxy = proxies.of(tls, url.getHost().replaceAll("[\\[\\]]", ""), port);
    if (proxy != null && proxy.protocol() != ProxyServer.Protocol.HTTP) {
      throw new IllegalArgumentException(
          "%s can't be reached through a %s proxy; set OIDC_PROXY to an http:// proxy, or to none"
              .formatted(url.getHost(), proxy.protocol()));
    }
    return proxy == null ? null : new HttpProxy(proxy.host(), proxy.port(), proxy.authorization());
  }
}
