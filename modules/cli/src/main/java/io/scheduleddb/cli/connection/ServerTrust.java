package io.scheduleddb.cli.connection;

import io.scheduleddb.cli.terminal.CliException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// Creates the TLS contexts that verify a server's certificate.
public final class ServerTrust {
  private ServerTrust() {}

  /// Trusts only the CAs in a PEM file.
  static SSLContext of(Path authorities) {
    return of(authorities, List.of());
  }

  /// Trusts the CAs in a PEM file in addition to the platform's.
  public static SSLContext withPlatform(Path authorities) {
    try {
      List<Certificate> known = new ArrayList<>();
      for (TrustManager each : managers(null)) {
        if (each instanceof X509TrustManager manager) {
          known.addAll(List.of(manager.getAcceptedIssuers()));
        }
      }
      return of(authorities, known);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot load the platform's CA certificates", e);
    }
  }

  private static SSLContext of(Path authorities, List<Certificate> others) {
    try {
      List<Certificate> all =
          new ArrayList<>(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(authorities))));
      if (all.isEmpty()) {
        throw CliException.usage(authorities + " contains no certificates");
      }
      all.addAll(others);
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate each : all) {
        store.setCertificateEntry("ca-" + store.size(), each);
      }
      return context(managers(store));
    } catch (IOException | GeneralSecurityException e) {
      throw CliException.usage("cannot read certificates from " + authorities);
    }
  }

  /// @param store the trust store, or null for the platform's
  private static TrustManager[] managers(@Nullable KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return factory.getTrustManagers();
  }

  /// Trusts no CA. This saves the time to load the platform's CAs when TLS is not used.
  static SSLContext none() {
    try {
      return context(new TrustManager[0]);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("TLS is not available in this runtime", e);
    }
  }

  private static SSLContext context(TrustManager[] trust) throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[0], trust, null);
    return context;
  }
}
