package io.scheduleddb.sdk;

import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.PostgresServer;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Assumptions;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// The databases that all tests of a JVM share. Each starts on first use.
public enum TestDatabase {
  POSTGRESQL,
  /// PostgreSQL behind PgBouncer with transaction pooling. Its default isolation is serializable.
  PGBOUNCER,
  MARIADB;

  private static final Map<TestDatabase, String> URLS = new EnumMap<>(TestDatabase.class);

  /// Returns the JDBC URL for tests that need only one database, which is PostgreSQL.
  public static String url() throws IOException, InterruptedException {
    return POSTGRESQL.jdbcUrl();
  }

  /// Returns the JDBC URL, or skips the test if the server isn't installed. The caller inherits no
  /// session from earlier tests.
  public String jdbcUrl() throws IOException, InterruptedException {
    synchronized (URLS) {
      if (!URLS.containsKey(this)) {
        URLS.put(this, start());
      }
      if (this == PGBOUNCER) {
        // Its sessions outlive their clients, with any isolation level that those have set.
        DatabaseProcess.reconnectPgBouncer(URLS.get(this));
      }
      return URLS.get(this);
    }
  }

  private String start() throws IOException, InterruptedException {
    return switch (this) {
      case POSTGRESQL -> startPostgres();
      case PGBOUNCER -> startPgBouncer();
      case MARIADB -> DatabaseProcess.startMariaDb();
    };
  }

  private static String startPostgres() throws IOException, InterruptedException {
    String missing = ExternalProgram.missing(ExternalProgram.PSQL);
    Assumptions.assumeTrue(missing == null, missing);
    PostgresServer server =
        PostgresServer.start(
            Objects.requireNonNull(
                PostgresServer.programs(), "the PostgreSQL server isn't installed"));
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));
    return server.url();
  }

  private static String startPgBouncer() throws IOException, InterruptedException {
    JdbcTemplate postgres = new JdbcTemplate(new DriverManagerDataSource(url()));
    if (postgres.queryForList("SELECT 1 FROM pg_database WHERE datname = 'pooled'").isEmpty()) {
      postgres.execute("CREATE DATABASE pooled");
      postgres.execute("ALTER DATABASE pooled SET default_transaction_isolation = serializable");
    }
    return DatabaseProcess.startPgBouncer(url(), "pooled");
  }
}
