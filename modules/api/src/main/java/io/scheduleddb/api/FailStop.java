package io.scheduleddb.api;

/// Port for terminating the process when this node can no longer work. The supervisor restarts it,
/// and replaying the log repairs any incomplete changes.
@FunctionalInterface
public interface FailStop {
  /// Logs `what` on one line and exits with a nonzero code. Never returns in production.
  void fail(String what, Throwable cause);
}
