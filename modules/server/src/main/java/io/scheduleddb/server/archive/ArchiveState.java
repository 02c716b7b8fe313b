package io.scheduleddb.server.archive;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// What the archiver's two threads share: the [LogFollower] reports breaks in the log, and the
/// [BaseKeeper] fixes each with a new base. Thread-safe.
final class ArchiveState {
  private @Nullable UUID cluster;
  private long breaks;
  private long fixedBreaks;
  private boolean isFollowing;
  private boolean hasChain;
  private long logBytes;

  /// Returns the cluster that is being archived, or null if none is known yet.
  synchronized @Nullable UUID cluster() {
    return cluster;
  }

  synchronized void resume(UUID id) {
    cluster = id;
  }

  /// Records that the log starts again, so that no existing base leads to it.
  synchronized void restart(UUID id) {
    cluster = id;
    isFollowing = true;
    breaks++;
  }

  synchronized long breaks() {
    return breaks;
  }

  synchronized boolean isBroken() {
    return fixedBreaks < breaks;
  }

  synchronized void chainLost() {
    breaks++;
  }

  /// Records a base that was requested after `knownBreaks`. Nodes that don't serve their log yet
  /// identify their cluster only in this way.
  synchronized void baseTaken(UUID id, long knownBreaks) {
    if (!isFollowing || id.equals(cluster)) {
      cluster = id;
      fixedBreaks = knownBreaks;
    }
  }

  synchronized void chainVerified(long bytesSinceBase) {
    hasChain = true;
    logBytes = bytesSinceBase;
  }

  synchronized boolean isRestorable() {
    return hasChain && !isBroken();
  }

  /// Returns the size of the log since the newest base.
  synchronized long logBytes() {
    return logBytes;
  }

  synchronized void logWritten(long bytes) {
    logBytes += bytes;
  }
}
