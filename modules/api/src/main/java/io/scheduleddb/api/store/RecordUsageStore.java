package io.scheduleddb.api.store;

import io.scheduleddb.api.NamespaceName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that meters *request records*: what a request leaves behind besides its
/// job. Sizes are summed per minute, and expire with the cutoff that purges their records.
public interface RecordUsageStore {
  /// The kinds of request records. The store keeps their names.
  enum Kind {
    IDEMPOTENCY_KEY(195),
    AUDIT_RECORD(184),
    PURGE_MARK(46);

    private final int typicalBytes;

    Kind(int typicalBytes) {
      this.typicalBytes = typicalBytes;
    }

    /// Returns the size on disk of a record with a key or an ID of the usual length.
    public int typicalBytes() {
      return typicalBytes;
    }
  }

  /// Read operations.
  interface Reader {
    /// Returns the size of a namespace's records, or null if it isn't metered.
    @Nullable Long bytes(NamespaceName namespace);
  }

  /// Write operations, valid only inside [JobStore#write].
  interface Writer extends Reader {
    /// Starts metering a namespace, unless it is metered already.
    void start(NamespaceName namespace);

    /// Stops metering a namespace, and forgets its usage.
    void stop(NamespaceName namespace);

    /// Adds to the usage of a namespace, if it is metered.
    void add(NamespaceName namespace, Kind kind, Instant minute, long bytes);

    /// Subtracts up to `limit` sums of the minutes before `before`, and returns how many.
    int expire(Kind kind, Instant before, int limit);
  }
}
