package io.scheduleddb.testkit.store;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.store.AuditStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/// The audit log of one transaction.
record MemoryAudit(Tables tables, MemoryWriter writer) implements AuditStore.Writer {

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements AuditStore.Reader {
    @Override
    public long count() {
      return store.committed(tables -> tables.audit.size());
    }

    @Override
    public AuditStore.Settings settings() {
      return store.committed(
          tables -> tables.auditSettings.getOrDefault(Tables.ONLY, AuditStore.Settings.UPGRADED));
    }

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

  @Override
  public AuditStore.Settings settings() {
    return tables.auditSettings.getOrDefault(Tables.ONLY, AuditStore.Settings.UPGRADED);
  }

  @Override
  public void put(AuditStore.Settings settings) {
    writer.set(tables.auditSettings, Tables.ONLY, settings);
  }

  @Override
  public boolean countRequest(Instant minute, AuditedRequest request) {
    String key = caller(minute, request) + request.action();
    AuditStore.Pending before = tables.auditSummaries.get(key);
    writer.set(
        tables.auditSummaries,
        key,
        new AuditStore.Pending(minute, request, before == null ? 1 : before.count() + 1));
    return before == null;
  }

  private static String caller(Instant minute, AuditedRequest request) {
    return String.join(
        "\n",
        minute.toString(),
        request.actor(),
        Objects.toString(request.key(), ""),
        request.address(),
        "");
  }

  @Override
  public List<String> pendingActions(Instant minute, AuditedRequest request) {
    String caller = caller(minute, request);
    return tables.auditSummaries.subMap(caller, caller + Character.MAX_VALUE).values().stream()
        .map(each -> each.request().action())
        .toList();
  }

  @Override
  public List<AuditStore.Pending> takePending(Instant minute, int limit) {
    Map<String, AuditStore.Pending> ended =
        new TreeMap<>(tables.auditSummaries.headMap(minute.toString()));
    ended.keySet().stream()
        .limit(limit)
        .forEach(key -> writer.set(tables.auditSummaries, key, null));
    return ended.values().stream().limit(limit).toList();
  }
}
