package io.scheduleddb.cli.connection;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;

/// Describes why a request received no response.
public final class LostConnection {
  private LostConnection() {}

  /// Returns a short reason, suitable for the end of a message.
  public static String reason(IOException lost) {
    if (lost instanceof ConnectException) {
      return isCausedBy(UnresolvedAddressException.class, lost)
          ? "unknown host"
          : "connection refused";
    }
    if (isCausedBy(CertPathBuilderException.class, lost)) {
      return "the certificate is signed by an unknown CA. Specify the CA with --ca-file";
    }
    Throwable cause = lost;
    while (cause.getMessage() == null && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause.getMessage() == null ? lost.getClass().getSimpleName() : cause.getMessage();
  }

  private static boolean isCausedBy(Class<? extends Exception> type, Throwable lost) {
    for (Throwable each = lost; each != null; each = each.getCause()) {
      if (type.isInstance(each)) {
        return true;
      }
    }
    return false;
  }
}
