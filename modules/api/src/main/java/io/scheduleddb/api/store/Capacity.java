package io.scheduleddb.api.store;

import io.scheduleddb.api.log.Headroom;
import org.jspecify.annotations.Nullable;

/// Port for checking whether the disk has room for more jobs.
@FunctionalInterface
public interface Capacity {
  /// Returns a message for the client that states the exceeded limit and the current value, or null
  /// if there is room. Cheap and thread-safe.
  @Nullable String shortage();

  /// Returns whether the disk is close enough to its limit that the log should be kept short. Cheap
  /// and thread-safe.
  default boolean isNearlyFull() {
    return isUnderPressure();
  }

  /// Returns whether the disk is nearly full, and purging history early can relieve that. Cheap and
  /// thread-safe.
  default boolean isUnderPressure() {
    return false;
  }

  /// Returns how much space is left beyond the limit. Cheap and thread-safe.
  default Headroom headroom() {
    return Headroom.UNUSED;
  }

  /// Returns the disk usage at which new jobs are refused, in bytes.
  default long limitBytes() {
    return Long.MAX_VALUE;
  }

  /// Returns the disk usage as a fraction of the limit. Cheap and thread-safe.
  default double limitUsage() {
    return 0;
  }

  /// Returns the size of the data in the store. Cheap and thread-safe.
  default long storeBytes() {
    return 0;
  }

  /// Returns whether a [#shortage] says that the remaining space is needed for existing work. This
  /// parses the message, because members report their shortage to the leader as text.
  static boolean isFull(@Nullable String shortage) {
    return shortage != null && shortage.contains(FULL);
  }

  /// The part of a message that [#isFull] recognizes. Other releases send it, so it must not
  /// change.
  String FULL = "the disk is full";

  /// Always has room.
  Capacity UNLIMITED = () -> null;
}
