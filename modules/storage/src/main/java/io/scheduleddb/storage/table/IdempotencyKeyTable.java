package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Idempotency keys.
public final class IdempotencyKeyTable {
  private static final String BY_KEY = CheckedTables.IDEMPOTENCY_KEY.select() + "WHERE key = ?";
  private static final String INSERT = "INSERT OR IGNORE " + CheckedTables.IDEMPOTENCY_KEY.into();
  private static final String REPLACE = "REPLACE " + CheckedTables.IDEMPOTENCY_KEY.into();
  private static final String PURGE =
      """
      DELETE FROM idempotency_key WHERE key IN (
        SELECT key FROM idempotency_key WHERE used_at < ? ORDER BY used_at, key LIMIT ?)\
      """;

  private final Session session;

  public IdempotencyKeyTable(Session session) {
    this.session = session;
  }

  public @Nullable KeyUse use(String key) {
    return session.sql(BY_KEY).text(key).first(IdempotencyKeyTable::read);
  }

  private static KeyUse read(Row row) {
    row.verify(CheckedTables.IDEMPOTENCY_KEY).skip(1);
    return new KeyUse(row.number(), row.instantOrNull(), row.textOrNull());
  }

  public void put(String key, KeyUse use, Instant usedAt) {
    session
        .sql(INSERT)
        .text(key)
        .number(use.job())
        .instant(use.due())
        .text(use.fingerprint())
        .instant(usedAt)
        .checksum(CheckedTables.IDEMPOTENCY_KEY)
        .runOrElse(session.sql(REPLACE));
  }

  public int purge(Instant before, int limit) {
    return session.sql(PURGE).instant(before).number(limit).run();
  }
}
