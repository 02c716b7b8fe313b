package io.scheduleddb.delivery;

/// Thrown when a job's target cannot be turned into a request. The message never quotes the target.
final class MalformedTargetException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  MalformedTargetException(String message) {
    super(message);
  }
}
