package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// Builds the TLS context for calls to receivers: the trusted CAs and the client certificates.
public final class EgressTls {
  private EgressTls() {}

  /// @param authorities a file with CAs to trust in addition to the platform's, or null
  /// @param certificates directories with `tls.crt` and `tls.key`, keyed by host name or by `*.`
  ///   and a domain
  /// @throws IllegalArgumentException if a file has invalid content
  public static SSLContext of(@Nullable Path authorities, Map<String, Path> certificates)
      throws IOException {
    Map<String, NodeCertificate> own = new LinkedHashMap<>();
    for (Map.Entry<String, Path> each : certificates.entrySet()) {
      Path folder = each.getValue();
      own.put(
          each.getKey(),
          new NodeCertificate(
              ReloadedFile.of(
                  "EGRESS_CLIENT_CERTS",
                  new CertificateRenewal(
                      folder.resolve("tls.crt"),
                      folder.resolve("tls.key"),
                      CertificateRules::validity,
                      InstantSource.system()))));
    }
    TrustManager trusted =
        authorities == null
            ? TrustedAuthorities.of(null)
            : new TrustedAuthorities(
                ReloadedFile.of(
                    "EGRESS_CA_FILE",
                    () ->
                        TrustedAuthorities.of(withPlatformCas(CertificateFile.read(authorities)))));
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          new KeyManager[] {new ClientCertificates(own)}, new TrustManager[] {trusted}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JDK has TLS", e);
    }
  }

  /// Returns the platform's CAs plus `additional`.
  private static List<X509Certificate> withPlatformCas(List<X509Certificate> additional) {
    return Stream.concat(
            Stream.of(TrustedAuthorities.of(null).getAcceptedIssuers()), additional.stream())
        .toList();
  }
}
