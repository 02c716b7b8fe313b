package io.scheduleddb.cli.relay;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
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

  private final DatabaseUrl url;
  private final Semaphore permit = new Semaphore(1, true);
  private @Nullable Connection physical;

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
      PGPooledConnection pooled = new PGPooledConnection(physical, true);
      pooled.addConnectionEventListener(this);
      return pooled.getConnection();
    } catch (SQLException | RuntimeException e) {
      permit.release();
      throw e;
    }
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
    } catch (NoClassDefFoundError e) {
      throw new SQLException(
          "Kerberos and SSPI are unsupported; use a password or a certificate", "28000", e);
    }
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
