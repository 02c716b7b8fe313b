package io.scheduleddb.client.http;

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
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the TLS contexts that verify servers. */
public final class ServerTrust {
  private ServerTrust() {}

  /** Returns a context that trusts only the certificate authorities in a PEM file. */
  public static SSLContext of(Path authorities) {
    return of(authorities, null);
  }

  /**
   * Returns a context with an optional client certificate. Without authorities, it trusts those of
   * the platform.
   */
  public static SSLContext of(@Nullable Path authorities, @Nullable ClientCertificate certificate) {
    return context(authorities == null ? null : read(authorities, List.of()), certificate);
  }

  /** Returns a context that trusts the authorities in a PEM file and those of the platform. */
  public static SSLContext withPlatform(Path authorities) {
    List<Certificate> platform = new ArrayList<>();
    try {
      for (TrustManager each : managers(null)) {
        if (each instanceof X509TrustManager manager) {
          platform.addAll(List.of(manager.getAcceptedIssuers()));
        }
      }
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("cannot load the platform's CA certificates", e);
    }
    return context(read(authorities, platform), null);
  }

  private static TrustManager[] read(Path authorities, List<Certificate> others) {
    try {
      List<Certificate> all =
          new ArrayList<>(
              CertificateFactory.getInstance("X.509")
                  .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(authorities))));
      if (all.isEmpty()) {
        throw new IllegalArgumentException(authorities + " has no certificate");
      }
      all.addAll(others);
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      for (Certificate each : all) {
        store.setCertificateEntry("ca-" + store.size(), each);
      }
      return managers(store);
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(authorities + " has no certificates that can be read", e);
    }
  }

  /**
   * Returns a context that trusts nothing, so that plain HTTP clients skip loading the trust store.
   */
  static SSLContext none() {
    return context(new TrustManager[0], null);
  }

  /**
   * Returns the trust managers for {@code store}, or for the platform's trust store if {@code
   * store} is null.
   */
  private static TrustManager[] managers(@Nullable KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    return factory.getTrustManagers();
  }

  private static SSLContext context(
      TrustManager @Nullable [] trust, @Nullable ClientCertificate certificate) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(certificate == null ? null : certificate.managers(), trust, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("no TLS in this runtime", e);
    }
  }
}
