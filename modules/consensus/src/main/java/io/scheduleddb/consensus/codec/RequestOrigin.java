package io.scheduleddb.consensus.codec;

/// Identifies `count` consecutive commands of an entry as the requests of one process, numbered
/// from `first`. Every node sees the origins when it applies the entry, and completes its own
/// requests.
///
/// @param process a random number chosen at startup, so that a restarted process doesn't mistake
///   its predecessor's requests for its own
public record RequestOrigin(long process, long first, int count) {
  /// Returns whether request `number` of `process` directly follows this range.
  public boolean continues(long process, long number) {
    return this.process == process && first + count == number;
  }

  public RequestOrigin longer() {
    return new RequestOrigin(process, first, count + 1);
  }
}
