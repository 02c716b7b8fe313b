package io.scheduleddb.discovery;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/// Provides an HTTP client that trusts only the given CAs, not the JDK's defaults. Thread-safe.
final class TrustedClient implements AutoCloseable {
  private final Duration connectTimeout;
  private byte[] caCertificates = new byte[0];
  private @Nullable HttpClient client;
  private boolean closed;

  TrustedClient(Duration connectTimeout) {
    this.connectTimeout = connectTimeout;
  }

  /// Returns a client for these PEM certificates, reusing the previous one if they are unchanged.
  synchronized HttpClient with(byte[] pem) throws IOException {
    if (closed) {
      throw new IOException("closed");
    }
    HttpClient last = client;
    if (last != null && Arrays.equals(pem, caCertificates)) {
      return last;
    }
    HttpClient created = newClient(pem);
    if (last != null) {
      last.shutdown();
    }
    caCertificates = pem.clone();
    client = created;
    return created;
  }

  /// Uses HTTP/1.1 so that each watch has its own connection. Bypasses proxies, because the API
  /// server is inside the cluster and must be the only recipient of the token.
  private HttpClient newClient(byte[] pem) throws IOException {
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .proxy(HttpClient.Builder.NO_PROXY)
        .connectTimeout(connectTimeout)
        .executor(task -> Thread.ofVirtual().name("discovery-http").start(task))
        .sslContext(trusting(pem))
        .build();
  }

  private static SSLContext trusting(byte[] pem) throws IOException {
    try {
      Collection<? extends Certificate> certificates =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(pem));
      if (certificates.isEmpty()) {
        throw new IOException("no certificate in ca.crt");
      }
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      for (Certificate each : certificates) {
        trusted.setCertificateEntry("ca" + trusted.size(), each);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
      trust.init(trusted);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("ca.crt can't be used: " + e.getMessage(), e);
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    if (client != null) {
      client.shutdownNow();
    }
  }
}
