package io.scheduleddb.server.credentials;

import java.net.Socket;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;

/// Presents the client certificate configured for a receiver's host, if there is one.
///
/// An alias consists of the host pattern, a space and the certificate's own alias.
final class ClientCertificates extends X509ExtendedKeyManager {
  private final Map<String, NodeCertificate> byHost;

  /// @param byHost the certificates by host pattern; the first match wins
  ClientCertificates(Map<String, NodeCertificate> byHost) {
    this.byHost = byHost;
  }

  @Override
  public @Nullable String chooseClientAlias(
      String[] keyTypes, Principal @Nullable [] issuers, @Nullable Socket socket) {
    if (!(socket instanceof SSLSocket handshake)) {
      return null;
    }
    String host = String.valueOf(handshake.getHandshakeSession().getPeerHost());
    for (Map.Entry<String, NodeCertificate> each : byHost.entrySet()) {
      if (covers(each.getKey(), host)) {
        String alias = each.getValue().chooseClientAlias(keyTypes, issuers, socket);
        return alias == null ? null : each.getKey() + " " + alias;
      }
    }
    return null;
  }

  private static boolean covers(String pattern, String host) {
    String wanted = pattern.toLowerCase(Locale.ROOT);
    String lowercaseHost = host.toLowerCase(Locale.ROOT);
    return wanted.startsWith("*.")
        ? lowercaseHost.endsWith(wanted.substring(1))
        : lowercaseHost.equals(wanted);
  }

  @Override
  public X509Certificate @Nullable [] getCertificateChain(String alias) {
    NodeCertificate certificate = byHost.get(alias.substring(0, alias.indexOf(' ')));
    return certificate == null ? null : certificate.getCertificateChain(own(alias));
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    NodeCertificate certificate = byHost.get(alias.substring(0, alias.indexOf(' ')));
    return certificate == null ? null : certificate.getPrivateKey(own(alias));
  }

  private static String own(String alias) {
    return alias.substring(alias.indexOf(' ') + 1);
  }

  @Override
  public String @Nullable [] getClientAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public String @Nullable [] getServerAliases(String keyType, Principal @Nullable [] issuers) {
    return null;
  }

  @Override
  public @Nullable String chooseServerAlias(
      String keyType, Principal @Nullable [] issuers, @Nullable Socket socket) {
    return null;
  }
}
