package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The storage usage of namespaces: counters that always equal a recount of the stored rows.
///
/// Jobs and history change with every create and delivery, so their changes are summed in memory
/// and stored once per transaction. Other resources change rarely and are counted immediately.
public final class UsageTable {
  private static final String ADD =
      """
      INSERT INTO namespace_usage (namespace, kind, items, bytes) VALUES (?, ?, ?, ?)
      ON CONFLICT DO UPDATE SET items = items + excluded.items, bytes = bytes + excluded.bytes\
      """;

  /// Removes a counter that has reached zero. Otherwise, whether an empty row exists would depend
  /// on how the log was batched, and replicas would differ.
  private static final String DROP_EMPTY =
      "DELETE FROM namespace_usage WHERE namespace = ? AND kind = ? AND items = 0";

  private static final String BYTES = "SELECT kind, bytes FROM namespace_usage WHERE namespace = ?";
  private static final String ITEMS =
      "SELECT items FROM namespace_usage WHERE namespace = ? AND kind = ?";
  private static final String LARGEST =
      """
      SELECT name FROM (
        SELECT name, number FROM namespace WHERE number <> 0 UNION ALL SELECT 'default', 0)
      CROSS JOIN namespace_usage ON namespace_usage.namespace = number
      WHERE ?1 < 0 OR kind = ?1 GROUP BY name ORDER BY sum(bytes) DESC, name LIMIT ?2\
      """;
  private static final String TOTAL =
      "SELECT coalesce(sum(bytes), 0) FROM namespace_usage WHERE kind = ?";

  private final Session session;
  private final Map<Counter, Change> changes = new HashMap<>();

  private record Counter(long namespace, Usage.Kind kind) {}

  private static final class Change {
    private long items;
    private long bytes;
  }

  public UsageTable(Session session) {
    this.session = session;
  }

  /// Counts a job that was just stored.
  public void addJob(long job, long specBytes) {
    add(JobNumbers.namespace(job), Usage.Kind.JOBS, 1, StoredSize.JOB + specBytes);
  }

  /// Stops counting a job that was just deleted.
  public void removeJob(long job, long specBytes) {
    add(JobNumbers.namespace(job), Usage.Kind.JOBS, -1, -StoredSize.JOB - specBytes);
  }

  /// Adds outcomes or attempts of a job to the usage. The amounts are negative for removed rows.
  public void addHistory(long job, long items, long bytes) {
    add(JobNumbers.namespace(job), Usage.Kind.HISTORY, items, bytes);
  }

  void add(long namespace, Usage.Kind kind, long items, long bytes) {
    Change change = changes.computeIfAbsent(new Counter(namespace, kind), _ -> new Change());
    change.items += items;
    change.bytes += bytes;
  }

  /// Counts a change of a calendar, secret, queue or API key.
  ///
  /// @param before its previous size; 0 if it is new
  /// @param after its new size; 0 if it was removed
  static void resized(
      Session session, NamespaceName owner, Usage.Kind kind, long before, long after) {
    Counter counter = new Counter(NamespaceTable.number(session, owner), kind);
    store(session, counter, Long.signum(after) - Long.signum(before), after - before);
  }

  /// Stores the changes that are summed in memory.
  public void store() {
    changes.forEach((counter, change) -> store(session, counter, change.items, change.bytes));
    changes.clear();
  }

  private static void store(Session session, Counter counter, long items, long bytes) {
    int kind = EnumCodes.USAGE.of(counter.kind);
    if (items != 0 || bytes != 0) {
      session.sql(ADD).number(counter.namespace).number(kind).number(items).number(bytes).run();
    }
    if (items < 0) {
      session.sql(DROP_EMPTY).number(counter.namespace).number(kind).run();
    }
  }

  /// Discards the changes of a transaction that failed.
  public void forget() {
    changes.clear();
  }

  /// Returns the usage of the namespace with this number.
  public Usage usage(long namespace) {
    Map<Usage.Kind, Long> bytes = new EnumMap<>(Usage.Kind.class);
    session
        .sql(BYTES)
        .number(namespace)
        .each(row -> bytes.put(EnumCodes.USAGE.word(row.code()), row.number()) == null);
    for (Usage.Kind kind : Usage.Kind.values()) {
      Change change = changes.get(new Counter(namespace, kind));
      if (change != null) {
        bytes.merge(kind, change.bytes, Long::sum);
      }
    }
    return new Usage(bytes);
  }

  long items(long namespace, Usage.Kind kind) {
    store();
    Long items =
        session.sql(ITEMS).number(namespace).number(EnumCodes.USAGE.of(kind)).first(Row::number);
    return items == null ? 0 : items;
  }

  /// Implements [io.scheduleddb.api.store.NamespaceStore.Reader#largest].
  public List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
    store();
    return session
        .sql(LARGEST)
        .number(kind == null ? -1 : EnumCodes.USAGE.of(kind))
        .number(limit)
        .all(row -> new NamespaceName(row.text()));
  }

  /// Returns the stored bytes of one kind in all namespaces.
  public long total(Usage.Kind kind) {
    return Objects.requireNonNull(
        session.sql(TOTAL).number(EnumCodes.USAGE.of(kind)).first(Row::number));
  }
}
