package io.scheduleddb.api.cluster;

/// Thrown when this node's disk has no room for the copy of the store that it needs to download.
public final class NoRoomForCopyException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long missingBytes;

  /// @param neededBytes the size of the copy, plus the disk space that must stay free
  public NoRoomForCopyException(long neededBytes, long freeBytes) {
    super(
        "the copy of the leader's store needs %d MB, but only %d MB are free"
            .formatted(Math.ceilDiv(neededBytes, 1 << 20), freeBytes >> 20));
    missingBytes = neededBytes - freeBytes;
  }

  /// Returns how much more space the download needs.
  public long missingBytes() {
    return missingBytes;
  }
}
