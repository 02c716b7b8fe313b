package io.scheduleddb.cli.relay;

import java.io.FileNotFoundException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import javax.sql.ConnectionEvent;
import javax.sql.ConnectionEventListener;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;
import org.postgresql.ds.PGPooledConnection;
import org.postgresql.ds.PGSimpleDataSource;

/// Lends one connection to one thread at a time, and opens another when it has broken, or when its
/// server is no longer the primary.
@SuppressWarnings("serial") // Only the superclass is meant to be serialized.
final class SingleConnectionPool extends PGSimpleDataSource implements ConnectionEventListener {
  /// If the relay's machine disappears, its session stays open until the database notices. By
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

  /// Finds a row if this session can't write, or a new one couldn't: `ALTER DATABASE` and `ALTER
  /// ROLE` don't affect open sessions.
  private static final String READ_ONLY =
      """
      SELECT WHERE current_setting('transaction_read_only')::boolean OR (
        SELECT split_part(setting, '=', 2)::boolean FROM pg_db_role_setting, unnest(setconfig) setting
        WHERE starts_with(setting, 'default_transaction_read_only=')
          AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
          AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = session_user))
        ORDER BY setrole DESC, setdatabase DESC LIMIT 1)
      """;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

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
      PGPooledConnection pooled = new PGPooledConnection(checkedConnection(), true);
      pooled.addConnectionEventListener(this);
      return pooled.getConnection();
    } catch (SQLException | RuntimeException e) {
      permit.release();
      throw e;
    }
  }

  /// On a former primary, or with row-level security, the table would look empty and the relay
  /// healthy. No statement would fail, and the driver chooses a server only when it connects.
  private Connection checkedConnection() throws SQLException {
    boolean isCheckDue = System.nanoTime() - nextCheckNanos >= 0;
    if (physical != null && !physical.isClosed()) {
      if (!isCheckDue) {
        return physical;
      }
      if (url.requiresPrimary() && findsRow(physical, READ_ONLY)) {
        physical.close();
      }
    }
    if (physical == null || physical.isClosed()) {
      physical = connect();
    }
    if (findsRow(physical, HIDDEN_TABLE)) {
      throw new SQLException(
          "row-level security can hide rows of scheduled_db_outbox from the relay; run"
              + " CREATE POLICY relay ON scheduled_db_outbox TO its_role USING (true)",
          "42501");
    }
    nextCheckNanos = System.nanoTime() + CHECK_INTERVAL.toNanos();
    return physical;
  }

  private static boolean findsRow(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      return rows.next();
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
    } catch (SQLException e) {
      if (isAboutTheKey(e)) {
        throw new SQLException(
            "sslkey must be unencrypted PKCS #8 (convert it with openssl pkey), and an EC key needs"
                + " the parameter pemKeyAlgorithm=EC: "
                + e.getMessage(),
            "28000",
            e);
      }
      if (foundNoPrimary(e)) {
        throw new SQLException(
            "the database is read-only or a standby; the relay needs a primary", e.getSQLState());
      }
      throw isAboutASetting(e) ? new SQLException(e.getMessage(), "22023", e.getCause()) : e;
    } catch (NoClassDefFoundError e) {
      throw new SQLException(
          "Kerberos and SSPI are unsupported; use a password or a certificate", "28000", e);
    }
  }

  /// Only the message distinguishes this from an outage.
  private boolean foundNoPrimary(SQLException e) {
    return url.requiresPrimary()
        && "08001".equals(e.getSQLState())
        && String.valueOf(e.getMessage()).contains("targetServerType");
  }

  /// The driver gives an unreadable key the SQLSTATE of an outage.
  private static boolean isAboutTheKey(SQLException e) {
    return e.getStackTrace()[0].getMethodName().equals("getPrivateKey");
  }

  /// It does the same with an invalid value, a missing file and an untrusted certificate.
  private static boolean isAboutASetting(SQLException e) {
    return "99999".equals(e.getSQLState())
        || e.getStackTrace()[0].getMethodName().equals("verifyPeerName")
        || Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
            .anyMatch(cause ->
                cause instanceof CertificateException
                    || cause instanceof FileNotFoundException
                    || cause instanceof NoSuchFileException
                    || cause instanceof ClassNotFoundException);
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
