package io.scheduleddb.consensus.codec;

/// Identifies `count` consecutive commands of an entry as requests of one process, with request
/// numbers that start at `first`. When a node applies the entry, it uses the origins to find and
/// complete the requests that it made itself.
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
