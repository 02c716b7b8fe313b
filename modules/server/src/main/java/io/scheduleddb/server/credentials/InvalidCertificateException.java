package io.scheduleddb.server.credentials;

/// Thrown when a certificate or its key can't be used. The message never contains key material.
final class InvalidCertificateException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  InvalidCertificateException(String message) {
    super(message);
  }

  InvalidCertificateException(String message, Exception cause) {
    super(message, cause);
  }
}
