package io.scheduleddb.storage;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.storage.table.NamespaceTable;
import io.scheduleddb.storage.table.UsageTable;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads namespaces through the reader pool.
record NamespaceReader(SqliteJobStore store) implements NamespaceStore.Reader {
  @Override
  public @Nullable Namespace namespace(NamespaceName name) {
    return store.setting(
        Namespace.class, name.value(), session -> NamespaceTable.namespace(session, name));
  }

  @Override
  public List<Namespace> namespaces(String after, int limit) {
    return store.ask(session -> NamespaceTable.namespaces(session, after, limit));
  }

  @Override
  public Map<JobStatus, Long> counts(NamespaceName name) {
    return store.read(
        open -> open.counts(open.readers().ask(session -> NamespaceTable.number(session, name))));
  }

  @Override
  public Usage usage(NamespaceName name) {
    return store.query(
        session -> new UsageTable(session).usage(NamespaceTable.number(session, name)));
  }

  @Override
  public List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
    return store.ask(session -> new UsageTable(session).largest(kind, limit));
  }
}
