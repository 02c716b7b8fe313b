package io.scheduleddb.identity;

/// Thrown when a token fails verification. The message gives the reason.
final class InvalidTokenException extends Exception {
  private static final long serialVersionUID = 1;

  InvalidTokenException(String reason) {
    super(reason, null, false, false);
  }
}
