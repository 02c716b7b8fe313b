package io.scheduleddb.testkit.cluster;

import java.time.Duration;

/// Reports what a timed-out wait was waiting for.
public final class WaitTimeoutException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /// @param description completes the phrase "waiting until"
  WaitTimeoutException(Duration timeout, String description) {
    super("timed out after " + timeout.toMillis() + " ms waiting until " + description);
  }
}
