package io.scheduleddb.client;

/** Counts the leases beyond its slots that a worker's polls can still ask for. Thread-safe. */
final class PrefetchLimit {
  static final int MAX_LEASES = 100;

  private final int total;
  private int taken;

  PrefetchLimit(int total) {
    this.total = total;
  }

  static int checked(int leases) {
    if (leases < 0 || leases > MAX_LEASES) {
      throw new IllegalArgumentException(
          "prefetch is " + leases + "; expected an integer from 0 to " + MAX_LEASES);
    }
    return leases;
  }

  boolean isEnabled() {
    return total > 0;
  }

  /** Takes up to {@code wanted} leases without waiting, and returns their number. */
  synchronized int take(int wanted) {
    int count = Math.max(0, Math.min(wanted, total - taken));
    taken += count;
    return count;
  }

  synchronized void give(int count) {
    taken -= count;
  }
}
