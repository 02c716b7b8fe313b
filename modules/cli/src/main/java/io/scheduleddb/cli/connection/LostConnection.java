package io.scheduleddb.cli.connection;

import io.scheduleddb.client.http.FailedAttempt;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;

/// Describes why a request received no response.
public final class LostConnection {
  private LostConnection() {}

  /// Returns whether the client has rejected the server's certificate.
  static boolean isUntrusted(Throwable lost) {
    return lost instanceof CertificateException
        || (lost.getCause() != null && isUntrusted(lost.getCause()));
  }

  /// Returns a short reason, suitable for the end of a message.
  public static String reason(Throwable lost) {
    for (Throwable each = lost; each != null; each = each.getCause()) {
      if (each instanceof CertPathBuilderException) {
        return "the certificate is signed by an unknown CA. Specify the CA with --ca-file";
      }
    }
    return FailedAttempt.of(lost).reason();
  }
}
