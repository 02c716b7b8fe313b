package io.scheduleddb.scheduler.health;

/// Divides a bounded collection among namespaces without evicting anything. A namespace may have as
/// many entries as remain free, so it always leaves half of the room to those after it.
final class FairShare {
  private FairShare() {}

  /// Returns whether a namespace that has `own` of the `total` entries may add another.
  static boolean hasRoom(long own, int total, int capacity) {
    return own < capacity - total;
  }
}
