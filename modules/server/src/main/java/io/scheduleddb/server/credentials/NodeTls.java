package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/// A node's TLS identity and the CAs that it trusts.
///
/// @param certificate the node's own certificate
/// @param authorities the trusted CAs
/// @param mutual whether nodes, and optionally clients, authenticate with certificates
/// @param context the context that combines the certificate and the CAs
public record NodeTls(
    X509ExtendedKeyManager certificate,
    X509ExtendedTrustManager authorities,
    boolean mutual,
    SSLContext context) {

  /// @param authorities the file with the CAs that sign node certificates, or null for the
  ///   platform's CAs
  /// @throws IllegalArgumentException if a file has invalid content
  public static NodeTls of(Path certificate, Path key, @Nullable Path authorities)
      throws IOException {
    NodeCertificate own =
        new NodeCertificate(
            ReloadedFile.of("TLS_CERT_FILE", () -> NodeCertificate.Pair.read(certificate, key)));
    X509ExtendedTrustManager trusted = TrustedAuthorities.of(null);
    if (authorities != null) {
      trusted =
          new TrustedAuthorities(
              ReloadedFile.of(
                  "TLS_CA_FILE", () -> TrustedAuthorities.of(CertificateFile.read(authorities))));
    }
    return new NodeTls(own, trusted, authorities != null, context(own, trusted));
  }

  private static SSLContext context(KeyManager own, TrustManager trusted) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {own}, new TrustManager[] {trusted}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }
}
