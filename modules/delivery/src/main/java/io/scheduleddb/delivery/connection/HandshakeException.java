package io.scheduleddb.delivery.connection;

import java.io.IOException;

/// Thrown when the TLS handshake fails. No request was sent.
public final class HandshakeException extends IOException {
  private static final long serialVersionUID = 1L;

  HandshakeException(IOException cause) {
    super(cause.getMessage(), cause);
  }
}
