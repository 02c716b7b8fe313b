package io.scheduleddb.testkit.promises;

/// Thrown when an event violates a [Promise].
public final class BrokenPromiseException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final String promise;

  BrokenPromiseException(Promise promise, String what) {
    super(promise.getClass().getSimpleName() + ": " + what);
    this.promise = promise.getClass().getSimpleName();
  }

  /// Returns the name of the broken promise.
  public String promise() {
    return promise;
  }
}
