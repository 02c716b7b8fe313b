package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.codec.ApiKeyCodec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import org.jspecify.annotations.Nullable;

/// Computes the storage usage of every namespace from the stored rows, and assigns API keys to
/// their namespaces. Usage depends on the content alone, so replicas that are upgraded at different
/// log positions still agree afterwards. Runs in the caller's transaction, in constant memory.
///
/// This class has its own queries, because the queries in the table classes may refer to columns
/// that only later schemas have.
public final class UsageMigration {
  private final Session session;
  private final UsageTable usage;

  private UsageMigration(Session session) {
    this.session = session;
    this.usage = new UsageTable(session);
  }

  /// Enters the session, and doesn't commit.
  public static void run(Session session) {
    session.enter();
    try {
      new UsageMigration(session).count();
    } finally {
      session.leave();
    }
  }

  private void count() {
    session.run("DELETE FROM namespace_usage");
    boolean hasOldRows = Schema.hasOldRows(session);
    byNumber(
        Usage.Kind.JOBS,
        "spec",
        "number",
        StoredSize.JOB + (hasOldRows ? " + length(body)" : " + size"));
    byNumber(Usage.Kind.HISTORY, "ledger", "job", HistoryRows.OUTCOME_BYTES);
    byNumber(Usage.Kind.HISTORY, "attempt", "job", HistoryRows.ATTEMPT_BYTES);
    if (Schema.isMovingRows(session)) {
      byNumber(Usage.Kind.JOBS, "old_spec", "number", StoredSize.JOB + " + length(body)");
      byNumber(Usage.Kind.HISTORY, "old_attempt", "job", HistoryRows.ATTEMPT_BYTES);
    }
    if (!hasOldRows) {
      byNumber(
          Usage.Kind.HISTORY,
          "(SELECT * FROM ledger WHERE number IS NOT NULL)",
          "job",
          HistoryRows.ATTEMPT_BYTES);
    }
    if (Schema.version(session) >= Schema.LAST_WITH_OLD_ROWS) {
      byNumber(Usage.Kind.HISTORY, "past_spec", "job", PastSpecTable.BYTES);
      byNumber(Usage.Kind.HISTORY, "execution_input", "job", ExecutionInputTable.BYTES);
    }
    byName(Usage.Kind.CALENDARS, "calendar", CalendarTable.BYTES);
    byName(Usage.Kind.SECRETS, "secret", SecretTable.BYTES);
    if (!hasOldRows && !Schema.isMovingRows(session)) {
      byName(
          Usage.Kind.HISTORY,
          "(SELECT queue AS name, key FROM key_limit)",
          StoredSize.INPUT + " + 2 * (octet_length(name) + octet_length(key))");
    }
    queues();
    keys();
    usage.store();
  }

  /// Sums the sizes of a table's rows per namespace, with one query for each namespace's range of
  /// job numbers. A single query with `GROUP BY` would sort all rows in memory.
  private void byNumber(Usage.Kind kind, String table, String column, String bytes) {
    String next = "SELECT min(%2$s) FROM %1$s WHERE %2$s > ?".formatted(table, column);
    String sum =
        "SELECT count(*), sum(%s) FROM %s WHERE %s BETWEEN ? AND ?".formatted(bytes, table, column);
    Long first = session.sql(next).number(0).first(Row::numberOrNull);
    while (first != null) {
      long namespace = JobNumbers.namespace(first);
      long last = Math.max(first, JobNumbers.of(namespace).last());
      session
          .sql(sum)
          .number(first)
          .number(last)
          .each(row -> {
            usage.add(namespace, kind, row.number(), row.number());
            return false;
          });
      first = session.sql(next).number(last).first(Row::numberOrNull);
    }
  }

  private void byName(Usage.Kind kind, String table, String bytes) {
    session
        .sql("SELECT name, " + bytes + " FROM " + table)
        .each(row -> add(NamespaceName.of(row.text()), kind, row.number()));
  }

  private void queues() {
    session
        .sql(
            "SELECT name, signing_secret, %s, %s FROM queue"
                .formatted(
                    value(CheckedTables.QUEUE, "on_failure"),
                    value(CheckedTables.QUEUE, "on_success")))
        .each(row -> {
          Queue queue =
              Queue.unlimited(row.text())
                  .copy(it -> {
                    it.signingSecret = row.textOrNull();
                    it.notifications = NotificationTable.read(row);
                  });
          return add(NamespaceName.of(queue.name()), Usage.Kind.QUEUES, StoredSize.of(queue));
        });
  }

  private void keys() {
    ApiKey key = keyAfter("");
    while (key != null) {
      NamespaceName owner = key.binding().owner();
      session
          .sql("UPDATE api_key SET namespace = ? WHERE id = ?")
          .text(owner.value())
          .text(key.id())
          .run();
      add(owner, Usage.Kind.KEYS, StoredSize.of(key));
      key = keyAfter(key.id());
    }
  }

  private @Nullable ApiKey keyAfter(String id) {
    return session
        .sql(
            "SELECT "
                + value(CheckedTables.API_KEY, "body")
                + " FROM api_key WHERE id > ? ORDER BY id LIMIT 1")
        .text(id)
        .first(row -> ApiKeyCodec.read(row.bytes()));
  }

  private String value(CheckedTable table, String column) {
    return Schema.hasLongValues(session) ? table.value(column) : column;
  }

  private boolean add(NamespaceName owner, Usage.Kind kind, long bytes) {
    usage.add(NamespaceTable.number(session, owner), kind, 1, bytes);
    return true;
  }
}
