package io.scheduleddb.api.proxy;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/// A proxy for outgoing calls.
///
/// @param host a name or an address; an IPv6 address has no brackets
/// @param credentials null if the proxy needs none
public record ProxyServer(
    Protocol protocol, String host, int port, @Nullable Credentials credentials) {

  /// The maximum length of a user name, password or host name in SOCKS5.
  public static final int MAX_SOCKS_FIELD_BYTES = 255;

  /// The protocol between a node and the proxy.
  public enum Protocol {
    HTTP,
    HTTPS,
    SOCKS5
  }

  /// A user name and a password, without percent-encoding.
  public record Credentials(String user, String password) {
    /// Omits the password.
    @Override
    public String toString() {
      return user;
    }
  }

  /// Returns the value of `Proxy-Authorization`, or null if there are no credentials.
  public @Nullable String authorization() {
    if (credentials == null) {
      return null;
    }
    byte[] both = (credentials.user + ":" + credentials.password).getBytes(StandardCharsets.UTF_8);
    return "Basic " + Base64.getEncoder().encodeToString(both);
  }

  /// Returns whether a call needs a tunnel. Otherwise, the proxy itself receives the request.
  ///
  /// @param tls whether the call uses HTTPS
  public boolean tunnels(boolean tls) {
    return tls || protocol == Protocol.SOCKS5;
  }

  /// Omits the credentials.
  @Override
  public String toString() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
