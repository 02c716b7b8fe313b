package io.scheduleddb.outbox;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Limits how long a transaction keeps its row locks if its process freezes. The database then ends
 * the session, and another sender takes over. H2 has no such limit.
 */
final class RowLocks implements AutoCloseable {
  /** How often a sender that waits for the cluster must call {@link #renew}. */
  static final Duration RENEWAL_INTERVAL = Duration.ofSeconds(2);

  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private final Connection connection;

  /** Restores the session's setting, where a transaction can't have its own. */
  private @Nullable String reset;

  private volatile long renewedNanos = System.nanoTime();

  /** Sets the limit for the connection's current transaction. */
  RowLocks(Connection connection) throws SQLException {
    this.connection = connection;
    String product = connection.getMetaData().getDatabaseProductName();
    if (product.equals("PostgreSQL")) {
      execute("SET LOCAL idle_in_transaction_session_timeout = " + TIMEOUT.toMillis());
    } else if (product.equals("MySQL") || product.equals("MariaDB")) {
      try (Statement statement = connection.createStatement();
          ResultSet setting = statement.executeQuery("SELECT @@SESSION.wait_timeout")) {
        setting.next();
        reset = "SET SESSION wait_timeout = " + setting.getLong(1);
      }
      execute("SET SESSION wait_timeout = " + TIMEOUT.toSeconds());
    }
  }

  void renew() throws SQLException {
    long now = System.nanoTime();
    execute("SELECT 1");
    renewedNanos = now;
  }

  /** Returns whether the database may have released the locks. Any thread may call this. */
  boolean mayHaveExpired() {
    return System.nanoTime() - renewedNanos >= TIMEOUT.toNanos();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /** Must follow the commit, because the limit has to last until then. */
  @Override
  public void close() throws SQLException {
    if (reset != null) {
      execute(reset);
    }
  }
}
