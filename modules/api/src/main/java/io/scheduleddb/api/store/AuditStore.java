package io.scheduleddb.api.store;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import java.time.Instant;
import java.util.List;

/// The part of a [JobStore] that stores the audit log.
public interface AuditStore {

  /// Read operations.
  interface Reader {
    /// Returns the matching records with numbers below `before`, newest first. Each call scans a
    /// limited number of records, so it may end early and return a cursor.
    Found records(AuditFilter filter, long before, int limit);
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

    /// Removes up to `limit` records older than `before`, oldest first, and returns how many.
    /// Always keeps the newest record, because the hash chain continues from it.
    int purge(Instant before, int limit);
  }
}
