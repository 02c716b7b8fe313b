package io.scheduleddb.testkit.store;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.store.AuditStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// The audit log of one transaction.
record MemoryAudit(Tables tables, MemoryWriter writer) implements AuditStore.Writer {

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements AuditStore.Reader {
    @Override
    public AuditStore.Found records(AuditFilter filter, long before, int limit) {
      return store.committed(tables -> {
        List<AuditRecord> behind =
            tables.audit.headMap(before, false).descendingMap().values().stream()
                .filter(filter::shows)
                .toList();
        boolean more = behind.size() > limit;
        return new AuditStore.Found(
            behind.stream().limit(limit).toList(), more ? behind.get(limit - 1).number() : 0);
      });
    }
  }

  @Override
  public void add(Instant at, AuditEntry entry) {
    Map.Entry<Long, AuditRecord> newest = tables.audit.lastEntry();
    AuditRecord line = AuditRecord.after(newest == null ? null : newest.getValue(), at, entry);
    writer.set(tables.audit, line.number(), line);
  }

  @Override
  public int purge(Instant before, int limit) {
    List<AuditRecord> old =
        tables.audit.isEmpty()
            ? List.of()
            : tables
                .audit
                .headMap(Objects.requireNonNull(tables.audit.lastKey()), false)
                .values()
                .stream()
                .filter(line -> line.at().isBefore(before))
                .limit(limit)
                .toList();
    old.forEach(line -> writer.set(tables.audit, line.number(), null));
    return old.size();
  }
}
