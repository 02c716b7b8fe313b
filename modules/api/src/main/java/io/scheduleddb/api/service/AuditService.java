package io.scheduleddb.api.service;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.store.AuditStore;
import java.util.List;

/// Port for the audit log. Requests that change data are recorded automatically. Blocks and reports
/// errors like [JobService].
public interface AuditService {

  /// Searches the audit log; see [AuditStore.Reader#records].
  AuditStore.Found records(AuditFilter filter, long before, int limit, Consistency consistency);

  /// Records requests that changed no data. Best effort: it doesn't block, and drops entries that
  /// can't be recorded now.
  void note(List<AuditEntry> entries);
}
