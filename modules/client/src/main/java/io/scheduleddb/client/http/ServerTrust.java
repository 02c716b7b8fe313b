package io.scheduleddb.client.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Creates the TLS contexts that verify servers. */
public final class ServerTrust {
  private ServerTrust() {}

  /** Returns a context that trusts only the certificate authorities in a PEM file. */
  public static SSLContext of(Path authorities) {
    try {
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      int count = 0;
      for (Certificate each :
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(authorities)))) {
        store.setCertificateEntry("ca-" + count++, each);
      }
      if (count == 0) {
        throw new IllegalArgumentException(authorities + " has no certificate");
      }
      TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
      factory.init(store);
      return context(factory.getTrustManagers());
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalArgumentException(authorities + " has no certificates that can be read", e);
    }
  }

  /**
   * Returns a context that trusts nothing, so that plain HTTP clients skip loading the trust store.
   */
  public static SSLContext none() {
    try {
      return context(new TrustManager[0]);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("no TLS in this runtime", e);
    }
  }

  private static SSLContext context(TrustManager @Nullable [] trust)
      throws GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust, null);
    return context;
  }
}
