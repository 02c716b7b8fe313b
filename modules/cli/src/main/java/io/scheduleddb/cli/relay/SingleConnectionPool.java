package io.scheduleddb.cli.relay;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.ds.PGPooledConnection;
import org.postgresql.ds.PGSimpleDataSource;

/// Lends one connection to one thread at a time, and opens another when it has broken.
@SuppressWarnings("serial") // Only the superclass is meant to be serialized.
final class SingleConnectionPool extends PGSimpleDataSource implements ConnectionEventListener {
  /// If the relay's machine disappears, its rows stay locked until the database notices. By
  /// default, that takes two hours.
  private static final String KEEPALIVES =
      "SET tcp_keepalives_idle = 30; SET tcp_keepalives_interval = 10; SET tcp_keepalives_count = 3";

  /// Finds the table if row-level security applies to it, and no policy grants this role all rows.
  private static final String HIDDEN_TABLE =
      """
      SELECT FROM to_regclass('scheduled_db_outbox') t WHERE row_security_active(t::oid) AND NOT EXISTS (
        SELECT FROM pg_policy, unnest(polroles) r
        WHERE polrelid = t AND polcmd = '*' AND pg_get_expr(polqual, t) = 'true' AND (r = 0 OR pg_has_role(r, 'USAGE')))
      """;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(30);

  private final DatabaseUrl url;
  private final Semaphore permit = new Semaphore(1, true);
  private @Nullable Connection physical;
  private long nextCheckNanos = System.nanoTime();

  SingleConnectionPool(DatabaseUrl url) {
    this.url = url;
  }

  @Override
  public Connection getConnection() throws SQLException {
    permit.acquireUninterruptibly();
    try {
      if (physical == null || physical.isClosed()) {
        physical = connect();
      }
      requireVisibleRows(physical);
      PGPooledConnection pooled = new PGPooledConnection(physical, true);
      pooled.addConnectionEventListener(this);
      return pooled.getConnection();
    } catch (SQLException | RuntimeException e) {
      permit.release();
      throw e;
    }
  }

  /// Row-level security would make the table look empty, and the relay healthy.
  private void requireVisibleRows(Connection connection) throws SQLException {
    if (System.nanoTime() - nextCheckNanos < 0) {
      return;
    }
    try (Statement statement = connection.createStatement();
        ResultSet hidden = statement.executeQuery(HIDDEN_TABLE)) {
      if (hidden.next()) {
        throw new SQLException(
            "row-level security can hide rows of scheduled_db_outbox from the relay; run"
                + " CREATE POLICY relay ON scheduled_db_outbox TO its_role USING (true)",
            "42501");
      }
    }
    nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
  }

  private Connection connect() throws SQLException {
    Properties properties = new Properties();
    properties.putAll(url.properties());
    try {
      Connection connection =
          new Driver().connect("jdbc:postgresql://" + url.address(), properties);
      if (connection == null) {
        throw new SQLException("the driver doesn't accept the address " + url);
      }
      try (Statement statement = connection.createStatement()) {
        statement.execute(KEEPALIVES);
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
      return connection;
    } catch (SQLException e) {
      if (isAboutTheKey(e)) {
        throw new SQLException(
            "sslkey must be unencrypted PKCS #8 (convert it with openssl pkey), and an EC key needs"
                + " the parameter pemKeyAlgorithm=EC: "
                + e.getMessage(),
            "28000",
            e);
      }
      throw e;
    } catch (NoClassDefFoundError e) {
      throw new SQLException(
          "Kerberos and SSPI are unsupported; use a password or a certificate", "28000", e);
    }
  }

  /// The driver gives an unreadable key the SQLSTATE of an outage.
  private static boolean isAboutTheKey(SQLException e) {
    return e.getStackTrace()[0].getMethodName().equals("getPrivateKey");
  }

  @Override
  public void connectionClosed(ConnectionEvent event) {
    permit.release();
  }

  @Override
  public void connectionErrorOccurred(ConnectionEvent event) {
    // The driver closes a broken connection, and the next borrower replaces it.
  }
}
