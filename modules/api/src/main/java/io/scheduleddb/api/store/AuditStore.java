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

  /// The replicated settings of the audit log.
  ///
  /// @param isNewCluster whether the cluster stored its first job in log format 19 or later
  record Settings(boolean isNewCluster, AuditMode mode) {
    public static final Settings UPGRADED = new Settings(false, AuditMode.DETAILED);
    public static final Settings NEW = new Settings(true, AuditMode.SUMMARIES_NEAR_QUOTA);
  }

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

    /// Counts a create toward the pending summary of a minute, and returns whether it is the first.
    boolean countCreate(Instant minute, AuditedRequest request);

    /// Removes and returns up to `limit` pending summaries of the minutes before `minute`, oldest
    /// first.
    List<AuditEntry> takeSummaries(Instant minute, int limit);

    /// Removes up to `limit` records older than `before`, oldest first, and returns how many.
    /// Always keeps the newest record, because the hash chain continues from it.
    int purge(Instant before, int limit);
  }
}
