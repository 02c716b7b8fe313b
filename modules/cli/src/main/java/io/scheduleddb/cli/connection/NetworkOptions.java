package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.ClientVariables;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.http.ClientCertificate;
import io.scheduleddb.client.http.HttpProxy;
import io.scheduleddb.client.http.ServerTrust;
import java.nio.file.Path;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/// The proxy and the client certificate for a server. Null means that a value isn't set, and an
/// empty value overrides one that is set elsewhere. `HTTPS_PROXY` is deliberately not read, because
/// existing scripts may set it for other programs.
///
/// @param clientKey the file with the private key, if it isn't in the file `clientCert`
public record NetworkOptions(
    @Nullable String proxy, @Nullable String clientCert, @Nullable String clientKey) {
  public static final NetworkOptions NONE = new NetworkOptions(null, null, null);

  static NetworkOptions ofVariables(Terminal terminal) {
    return new NetworkOptions(
        terminal.variable(ClientVariables.PROXY),
        terminal.variable(ClientVariables.CLIENT_CERT),
        terminal.variable(ClientVariables.CLIENT_KEY));
  }

  /// Fills in the values that aren't set, and drops the empty ones. A certificate never inherits
  /// the key of another.
  public NetworkOptions over(NetworkOptions base) {
    return new NetworkOptions(
        choose(proxy, base.proxy),
        choose(clientCert, base.clientCert),
        choose(clientKey, clientCert == null ? base.clientKey : null));
  }

  /// @throws CliException if the proxy is invalid, or there is a key without a certificate
  public NetworkOptions checked() {
    if (clientKey != null && clientCert == null) {
      throw CliException.usage(
          "the client key " + clientKey + " has no certificate; add --client-cert");
    }
    var _ = httpProxy();
    return this;
  }

  private static @Nullable String choose(@Nullable String own, @Nullable String base) {
    String value = own == null ? base : own;
    return value == null || value.isEmpty() ? null : value;
  }

  @Nullable HttpProxy httpProxy() {
    try {
      return proxy == null ? null : HttpProxy.of(proxy);
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  /// Returns a context with the client certificate that trusts only `authorities`, or null if the
  /// platform's defaults apply.
  @Nullable SSLContext tls(@Nullable Path authorities) {
    try {
      if (clientCert == null) {
        return authorities == null ? null : ServerTrust.of(authorities);
      }
      Path key = Path.of(clientKey == null ? clientCert : clientKey);
      return ServerTrust.of(authorities, ClientCertificate.read(Path.of(clientCert), key));
    } catch (IllegalArgumentException e) {
      throw CliException.usage(String.valueOf(e.getMessage()));
    }
  }

  /// Names the proxy for a message, without its password. Returns an empty text if there is none.
  String route() {
    return proxy == null ? "" : " through the proxy " + proxy.replaceFirst("(?s)^.*(@|://)", "");
  }

  @Override
  public String toString() {
    return "NetworkOptions[" + clientCert + route() + "]";
  }
}
