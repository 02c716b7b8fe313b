package io.scheduleddb.server.credentials;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;

/// Reads the certificates of a PEM file.
public final class CertificateFile {
  private CertificateFile() {}

  /// Returns the certificates in file order.
  ///
  /// @throws IllegalArgumentException if there is no certificate, or one is malformed
  public static List<X509Certificate> read(Path file) throws IOException {
    try {
      List<X509Certificate> all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(Files.readAllBytes(file)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (all.isEmpty()) {
        throw new IllegalArgumentException(file + " has no certificate");
      }
      return all;
    } catch (CertificateException e) {
      throw new IllegalArgumentException(file + " has no readable certificate", e);
    }
  }
}
