package io.scheduleddb.server.credentials;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;

/// Reads the certificates of a PEM file, which may also contain a private key.
public final class CertificateFile {
  /// Matches the private key and parameter blocks that often share a file with certificates. They
  /// are removed before parsing, because the JDK's parser rejects them.
  private static final Pattern OTHER_BLOCK =
      Pattern.compile(
          "(?s)-----BEGIN ([A-Z ]*(?:PRIVATE KEY|PARAMETERS))-----.*?-----END \\1-----\\s*");

  private static final Pattern START = Pattern.compile("(?m)^-----BEGIN CERTIFICATE-----");

  private CertificateFile() {}

  /// Returns the certificates in file order.
  ///
  /// @throws IllegalArgumentException if there is no certificate, or one is malformed
  public static List<X509Certificate> read(Path file) throws IOException {
    String text = OTHER_BLOCK.matcher(CredentialFile.read(file)).replaceAll("");
    try {
      List<X509Certificate> all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(text.getBytes(StandardCharsets.ISO_8859_1)))
              .stream()
              .map(X509Certificate.class::cast)
              .toList();
      if (all.isEmpty()) {
        throw new InvalidCertificateException(file + " has no certificate");
      }
      // The JDK silently drops a truncated last certificate, as in a file that is being written.
      if (all.size() < START.matcher(text).results().count()) {
        throw new CertificateException("incomplete certificate");
      }
      return all;
    } catch (CertificateException e) {
      throw new InvalidCertificateException(
          file
              + (START.matcher(text).find()
                  ? " has a malformed or incomplete certificate"
                  : " has no certificate in PEM format"),
          e);
    }
  }
}
