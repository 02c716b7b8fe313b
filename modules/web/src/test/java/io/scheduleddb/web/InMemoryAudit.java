package io.scheduleddb.web;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.AuditService;
import io.scheduleddb.api.store.AuditStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Stores audit records in memory.
public final class InMemoryAudit implements AuditService {
  private final Deque<AuditRecord> lines = new ArrayDeque<>();

  @Override
  public synchronized AuditStore.Found records(
      AuditFilter filter, long before, int limit, Consistency consistency) {
    List<AuditRecord> found =
        lines.stream().filter(line -> line.number() < before && filter.shows(line)).toList();
    boolean more = found.size() > limit;
    return new AuditStore.Found(
        found.stream().limit(limit).toList(), more ? found.get(limit - 1).number() : 0);
  }

  @Override
  public synchronized void note(List<AuditEntry> entries) {
    entries.forEach(entry ->
        lines.addFirst(AuditRecord.after(lines.peekFirst(), InMemoryScheduling.NOW, entry)));
  }
}
