package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.store.RecordUsageStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The size of the request records of metered namespaces.
public record RecordUsageTable(Session session) implements RecordUsageStore.Writer {
  private static final String TOTAL = "SELECT bytes FROM record_total WHERE namespace = ?";
  private static final String START = "INSERT OR IGNORE INTO record_total VALUES (?, 0)";
  private static final String STOP = "DELETE FROM record_total WHERE namespace = ?";
  private static final String FORGET = "DELETE FROM record_usage WHERE namespace = ?";
  private static final String ADD_TOTAL =
      "UPDATE record_total SET bytes = bytes + ? WHERE namespace = ?";
  private static final String ADD =
      "INSERT INTO record_usage VALUES (?, ?, ?, ?) ON CONFLICT DO UPDATE SET bytes = bytes + excluded.bytes";
  private static final String EXPIRED =
      "SELECT namespace, minute, bytes FROM record_usage WHERE kind = ? AND minute < ?"
          + " ORDER BY minute, namespace LIMIT ?";
  private static final String REMOVE =
      "DELETE FROM record_usage WHERE namespace = ? AND kind = ? AND minute = ?";

  private record Sum(String namespace, Instant minute, long bytes) {}

  @Override
  public @Nullable Long bytes(NamespaceName namespace) {
    return session.sql(TOTAL).text(namespace.value()).first(Row::number);
  }

  @Override
  public void start(NamespaceName namespace) {
    session.sql(START).text(namespace.value()).run();
  }

  @Override
  public void stop(NamespaceName namespace) {
    session.sql(STOP).text(namespace.value()).run();
    session.sql(FORGET).text(namespace.value()).run();
  }

  @Override
  public void add(NamespaceName namespace, RecordUsageStore.Kind kind, Instant minute, long bytes) {
    if (session.sql(ADD_TOTAL).number(bytes).text(namespace.value()).run() > 0) {
      session
          .sql(ADD)
          .text(namespace.value())
          .text(kind.name())
          .instant(minute)
          .number(bytes)
          .run();
    }
  }

  @Override
  public int expire(RecordUsageStore.Kind kind, Instant before, int limit) {
    List<Sum> expired =
        session
            .sql(EXPIRED)
            .text(kind.name())
            .instant(before)
            .number(limit)
            .all(row -> new Sum(row.text(), row.instant(), row.number()));
    for (Sum sum : expired) {
      session.sql(REMOVE).text(sum.namespace).text(kind.name()).instant(sum.minute).run();
      session.sql(ADD_TOTAL).number(-sum.bytes).text(sum.namespace).run();
    }
    return expired.size();
  }
}
