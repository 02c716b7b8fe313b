package io.scheduleddb.client;

/**
 * Thrown when a call fails verification or cannot be read. The message is meant for the receiver's
 * developer: respond to the caller with status 401 or 400, without the reason.
 */
public final class WebhookException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WebhookException(String message) {
    super(message);
  }
}
