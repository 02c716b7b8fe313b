package io.scheduleddb.api;

/// The time that a request may spend on a scan before it responds with a cursor.
public final class ScanBudget {
  /// A request that lists and counts has two budgets, and must still take less than a second.
  private static final long NANOS = 350_000_000;

  private final long startNanos = System.nanoTime();

  /// Starts the time.
  public ScanBudget() {}

  /// Returns whether the scan may take another step.
  public boolean hasTime() {
    return System.nanoTime() - startNanos < NANOS;
  }
}
