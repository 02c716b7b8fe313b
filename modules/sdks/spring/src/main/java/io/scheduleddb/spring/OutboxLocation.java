package io.scheduleddb.spring;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.IllegalTransactionStateException;

/**
 * Checks that a connection reaches the table that the outbox's thread reads. A data source that
 * routes by tenant can return one for another server, database or schema, where a row would stay
 * forever.
 */
final class OutboxLocation {
  private static final long STARTUP_WAIT_SECONDS = 2;
  private static final Pattern SERVERS = Pattern.compile("//(?:[^/?]*@)?([^/?]*)");
  private static final String POSTGRESQL_SCHEMA =
      "SELECT concat(current_database(), '.', COALESCE((SELECT relnamespace::regnamespace::text"
          + " FROM pg_class WHERE oid = to_regclass(?)), quote_ident(current_schema())))";

  private final DataSource dataSource;
  private final String table;
  private volatile @Nullable String relayLocation;

  OutboxLocation(DataSource dataSource, String table) {
    this.dataSource = dataSource;
    this.table = table;
  }

  /** Finds the thread's table now, so that no transaction needs a second connection for that. */
  void prepare() {
    findRelayLocation()
        .orTimeout(STARTUP_WAIT_SECONDS, TimeUnit.SECONDS)
        .exceptionally(retriedByCheck -> "")
        .join();
  }

  boolean isOfRelay(Connection connection) throws SQLException {
    boolean isSame = of(connection).equals(relayLocation);
    if (!connection.getAutoCommit()) {
      connection.commit();
    }
    return isSame;
  }

  void check(Connection connection) throws SQLException {
    String location = of(connection);
    if (location.equals(relayLocation)) {
      return;
    }
    String expected;
    try {
      // The table may have moved, for example in a failover.
      expected = findRelayLocation().join();
    } catch (CompletionException e) {
      throw new IllegalStateException(
          "the operation would not be sent, because the outbox's thread can't connect: "
              + e.getMessage(),
          e);
    }
    if (!location.equals(expected)) {
      throw new IllegalTransactionStateException(
          ("the operation would be written to %s and never sent, because the outbox reads %s; with"
                  + " a database or schema per tenant, build an Outbox for each and call it directly")
              .formatted(location, expected));
    }
  }

  /** Connects from a new thread, which has no tenant, not even an inherited one. */
  private CompletableFuture<String> findRelayLocation() {
    return CompletableFuture.supplyAsync(
        () -> {
          try (Connection connection = dataSource.getConnection()) {
            String location = of(connection);
            if (!connection.getAutoCommit()) {
              connection.commit();
            }
            relayLocation = location;
            return location;
          } catch (SQLException e) {
            throw new CompletionException(e);
          }
        },
        task -> {
          Thread thread = new Thread(null, task, "scheduled-db-outbox-location", 0, false);
          thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
          thread.setDaemon(true);
          thread.start();
        });
  }

  private String of(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    Matcher servers = SERVERS.matcher(String.valueOf(database.getURL()));
    String prefix = servers.find() ? servers.group(1) + "/" : "";
    if (!"PostgreSQL".equals(database.getDatabaseProductName())) {
      return prefix + (table.contains(".") ? table : connection.getCatalog());
    }
    try (PreparedStatement statement = connection.prepareStatement(POSTGRESQL_SCHEMA)) {
      statement.setString(1, table);
      try (ResultSet row = statement.executeQuery()) {
        return prefix + (row.next() ? row.getString(1) : "");
      }
    }
  }
}
