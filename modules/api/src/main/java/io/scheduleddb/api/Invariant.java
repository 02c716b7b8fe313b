package io.scheduleddb.api;

/// Assertions that are always enabled. A failure indicates a bug, never bad input.
public final class Invariant {
  private Invariant() {}

  /// Throws an [IllegalStateException] that includes `what` and `value` if `condition` is false.
  public static void check(boolean condition, String what, Object value) {
    if (!condition) {
      throw new IllegalStateException("invariant broken: " + what + ": " + value);
    }
  }
}
