package io.scheduleddb.client;

/**
 * Thrown when a call fails verification or cannot be read. The message is meant for the receiver's
 * developer, so don't send it to the caller. Respond with just status 401 or 400.
 */
public final class WebhookException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  WebhookException(String message) {
    super(message);
  }
}
