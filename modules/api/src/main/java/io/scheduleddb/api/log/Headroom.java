package io.scheduleddb.api.log;

/// The disk space beyond the storage limit, which is kept for work that the cluster has accepted.
/// As it shrinks, the work that frees the least is given up first.
///
/// | Free space | Effect below it |
/// |---|---|
/// | kept, and 3/4 of the spare | Optional output is dropped |
/// | kept, and 1/3 of the spare | Only resumed executions and children start |
/// | kept | Requests that only leave a record, and most large steps, are refused |
/// | half of the kept | Nothing starts. The rest is for the logs, cancellations and deletions |
///
/// @param sizeBytes the free space at the limit, or 0 while the disk is below the limit
/// @param freeBytes the current free space, which can exceed `sizeBytes` on a large disk
public record Headroom(long sizeBytes, long freeBytes) {
  public static final Headroom UNUSED = new Headroom(0, 0);

  private static final long MIN_KEPT_BYTES = 16 << 20;
  private static final long MAX_KEPT_BYTES = 256 << 20;

  /// Returns whether the disk has reached its limit.
  public boolean isInUse() {
    return sizeBytes > 0;
  }

  /// Returns whether optional output is dropped.
  public boolean isLow() {
    return isInUse() && bytesForSteps() < spareBytes() * 3 / 4;
  }

  /// Returns whether nothing more may be stored for work that has begun.
  public boolean isSpent() {
    return isInUse() && bytesForResuming() <= 0;
  }

  /// Returns how much any attempt may still use. Like the next two, it can be negative.
  public long bytesForStarts() {
    return bytesForSteps() - spareBytes() / 3;
  }

  /// Returns how much steps and new children may still use.
  public long bytesForSteps() {
    return freeBytes - keptBytes();
  }

  /// Returns how much the attempts of resumed executions and of children may still use.
  public long bytesForResuming() {
    return freeBytes - keptBytes() / 2;
  }

  /// Returns the headroom that allows less.
  public Headroom tighter(Headroom other) {
    return !isInUse() || (other.isInUse() && other.bytesForStarts() < bytesForStarts())
        ? other
        : this;
  }

  private long keptBytes() {
    return Math.min(Math.clamp(sizeBytes / 3, MIN_KEPT_BYTES, MAX_KEPT_BYTES), sizeBytes / 2);
  }

  private long spareBytes() {
    return sizeBytes - keptBytes();
  }
}
