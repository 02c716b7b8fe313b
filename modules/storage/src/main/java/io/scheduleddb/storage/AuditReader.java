package io.scheduleddb.storage;

import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.storage.table.AuditTable;

/// Reads the audit log through the reader pool.
record AuditReader(SqliteJobStore store) implements AuditStore.Reader {
  @Override
  public AuditStore.Found records(AuditFilter filter, long before, int limit) {
    return store.search(null, session -> new AuditTable(session).records(filter, before, limit));
  }

  @Override
  public long count() {
    return store.query(session -> new AuditTable(session).count());
  }

  @Override
  public AuditStore.Settings settings() {
    return store.query(session -> new AuditTable(session).settings());
  }
}
