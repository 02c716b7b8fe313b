package io.scheduleddb.client;

/** Thrown for a result that was truncated or omitted because of its size. */
public final class ResultTooLargeException extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  ResultTooLargeException(String message) {
    super(message);
  }
}
