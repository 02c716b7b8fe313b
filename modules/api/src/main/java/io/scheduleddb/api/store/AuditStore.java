package io.scheduleddb.api.store;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import java.time.Instant;
import java.util.List;

/// The part of a [JobStore] that stores the audit log.
public interface AuditStore {

  /// Read operations.
  interface Reader {
    /// Returns the matching records with numbers below `before`, newest first. Each call scans a
    /// limited number of records, so it may end early and return a cursor.
    Found records(AuditFilter filter, long before, int limit);

    /// Returns the number of records, without scanning them.
    long count();

    Settings settings();
  }

  /// The release under which a cluster stored its first job, which decides the defaults that an
  /// upgrade must not change. The store keeps the ordinal.
  enum FirstRelease {
    BEFORE_1_2,
    V1_2,
    SINCE_1_3
  }

  /// The replicated settings of the audit log.
  record Settings(FirstRelease firstRelease, AuditMode mode) {
    public static final Settings UPGRADED =
        new Settings(FirstRelease.BEFORE_1_2, AuditMode.DETAILED);
    public static final Settings NEW_IN_1_2 =
        new Settings(FirstRelease.V1_2, AuditMode.SUMMARIES_NEAR_QUOTA);
    public static final Settings NEW =
        new Settings(FirstRelease.SINCE_1_3, AuditMode.ALL_SUMMARIES_NEAR_QUOTA);
  }

  /// A number of requests that isn't in the audit log yet.
  record Pending(Instant minute, AuditedRequest request, int count) {}

  /// @param next the `before` value with which to continue; 0 at the end
  record Found(List<AuditRecord> records, long next) {
    public Found {
      records = List.copyOf(records);
    }
  }

  /// Write operations.
  interface Writer {
    /// Appends a record.
    void add(Instant at, AuditEntry entry);

    Settings settings();

    void put(Settings settings);

    /// Counts a request toward the pending count of a minute, and returns whether it is the first.
    boolean countRequest(Instant minute, AuditedRequest request);

    /// Returns the actions that have a pending count for the caller of `request` in a minute.
    List<String> pendingActions(Instant minute, AuditedRequest request);

    /// Removes and returns up to `limit` pending counts of the minutes before `minute`, ordered by
    /// minute, caller and action.
    List<Pending> takePending(Instant minute, int limit);

    /// Removes up to `limit` records older than `before`, oldest first, and returns how many.
    /// Always keeps the newest record, because the hash chain continues from it.
    int purge(Instant before, int limit);
  }
}
