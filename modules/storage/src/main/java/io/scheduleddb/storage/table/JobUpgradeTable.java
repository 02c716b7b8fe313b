package io.scheduleddb.storage.table;

import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.Objects;

/// The progress of upgrading the jobs that earlier releases have stored.
public record JobUpgradeTable(Session session) {
  private static final String LOAD = "SELECT through FROM job_upgrade";
  private static final String STORE = "INSERT OR REPLACE INTO job_upgrade VALUES (1, ?)";

  public long load() {
    return Objects.requireNonNullElse(session.sql(LOAD).first(Row::number), 0L);
  }

  public void store(long through) {
    session.sql(STORE).number(through).run();
  }
}
