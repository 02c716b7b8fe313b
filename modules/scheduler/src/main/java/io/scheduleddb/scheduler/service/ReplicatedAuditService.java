package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.AuditService;
import io.scheduleddb.api.store.AuditStore;
import java.util.List;

/// Reads and writes the audit log.
public record ReplicatedAuditService(CommandClient commandClient) implements AuditService {

  @Override
  public AuditStore.Found records(
      AuditFilter filter, long before, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    return commandClient.reader().audit().records(filter, before, limit);
  }

  @Override
  public void note(List<AuditEntry> entries) {
    var _ = commandClient.propose(new HistoryCommand.NoteAudit(entries)).exceptionally(_ -> null);
  }
}
