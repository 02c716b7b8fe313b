package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.ScheduledDbClient;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The table in which transactional steps record their values.
 *
 * <p>A record is needed until the cluster has stored its step, which after a crash can be as late
 * as a redelivery. It is therefore deleted only when its execution has completed or is gone. Even
 * then it stays for an hour after its commit, to stop a frozen worker that wakes up in the step.
 */
final class StepRecordTable implements AutoCloseable {
  private static final Log LOG = LogFactory.getLog(StepRecordTable.class);
  private static final Pattern TABLE = Pattern.compile("([A-Za-z_]\\w*\\.)?[A-Za-z_]\\w*");
  private static final String COLUMNS = "step_key, namespace, job_id, execution, result, check_at";

  private static final String DEFINITION =
      """
      CREATE TABLE IF NOT EXISTS %s (
        step_key  varchar(32) PRIMARY KEY,
        namespace varchar(128) NOT NULL,
        job_id    varchar(128) NOT NULL,
        execution varchar(128) NOT NULL,
        result    %s NOT NULL,
        check_at  bigint NOT NULL,
        UNIQUE (check_at, step_key)
      )%s\
      """;

  private static final Duration CHECK_AFTER = Duration.ofHours(1);
  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);
  private static final int PAGE_ROWS = 500;

  private final ScheduledDbClient client;
  private final DataSource dataSource;
  private final JdbcTemplate jdbc;
  private final String table;
  private final String namespace;

  /** Like the outbox's thread, this one inherits no tenant. */
  private final ScheduledExecutorService cleaner =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform()
              .name("scheduled-db-step-records")
              .inheritInheritableThreadLocals(false)
              .daemon()
              .factory());

  private volatile boolean hasWarned;

  private record Row(String key, String jobId, String execution) {}

  /** Creates or checks the table, and starts the cleanup. */
  static StepRecordTable open(
      ScheduledDbClient client, DataSource dataSource, ScheduledDbProperties properties) {
    StepRecordTable records = new StepRecordTable(client, dataSource, properties);
    if (properties.steps().createTable()) {
      records.createTable();
    }
    records.checkTable();
    long seconds = CLEANUP_INTERVAL.toSeconds();
    var _ =
        records.cleaner.scheduleWithFixedDelay(
            () -> records.cleanUp(System.currentTimeMillis()), seconds, seconds, TimeUnit.SECONDS);
    return records;
  }

  private StepRecordTable(
      ScheduledDbClient client, DataSource dataSource, ScheduledDbProperties properties) {
    this.client = client;
    this.dataSource = dataSource;
    jdbc = new JdbcTemplate(dataSource);
    table = properties.steps().table();
    namespace = properties.namespace();
    if (!TABLE.matcher(table).matches()) {
      throw new IllegalArgumentException(
          "scheduled-db.steps.table is \"%s\"; expected letters, digits and underscores, optionally after a schema and a dot"
              .formatted(table));
    }
  }

  private void createTable() {
    String product =
        jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName());
    String sql =
        "MySQL".equals(product) || "MariaDB".equals(product)
            ? DEFINITION.formatted(
                table, "mediumtext", " ENGINE = InnoDB CHARACTER SET utf8mb4 COLLATE utf8mb4_bin")
            : DEFINITION.formatted(table, "text", "");
    try {
      commit(jdbc, () -> jdbc.execute(sql));
    } catch (DataAccessException e) {
      // In PostgreSQL, the statement fails if another instance creates the table at the same time.
      commit(jdbc, () -> jdbc.execute(sql));
    }
  }

  /** A pool without auto-commit would roll the writes back. */
  private static void commit(JdbcTemplate database, Runnable writes) {
    new TransactionTemplate(
            new DataSourceTransactionManager(Objects.requireNonNull(database.getDataSource())))
        .executeWithoutResult(status -> writes.run());
  }

  private void checkTable() {
    try {
      jdbc.queryForList("SELECT " + COLUMNS + " FROM " + table + " WHERE 1 = 0");
    } catch (BadSqlGrammarException e) {
      throw new IllegalStateException(
          "scheduled-db.steps.exactly-once needs the table %s with the columns %s; add it to your migrations, or set scheduled-db.steps.create-table=true"
              .formatted(table, COLUMNS),
          e);
    }
    if (Boolean.FALSE.equals(jdbc.execute(this::hasPrimaryKey))) {
      throw new IllegalStateException(
          "the table " + table + " has no primary key; expected one on step_key");
    }
  }

  /** Returns null if the database's catalog doesn't show the table under the configured name. */
  private @Nullable Boolean hasPrimaryKey(Connection connection) throws SQLException {
    DatabaseMetaData catalog = connection.getMetaData();
    String folded =
        catalog.storesUpperCaseIdentifiers()
            ? table.toUpperCase(Locale.ROOT)
            : catalog.storesLowerCaseIdentifiers() ? table.toLowerCase(Locale.ROOT) : table;
    int dot = folded.indexOf('.');
    String schema = dot < 0 ? connection.getSchema() : folded.substring(0, dot);
    String name = folded.substring(dot + 1);
    try (ResultSet tables = catalog.getTables(connection.getCatalog(), schema, name, null);
        ResultSet keys = catalog.getPrimaryKeys(connection.getCatalog(), schema, name)) {
      return tables.next() ? Boolean.valueOf(keys.next()) : null;
    }
  }

  PayloadCodec codec() {
    return client.payloadCodec();
  }

  /** Returns the value that a step has committed, as JSON. */
  Optional<String> find(String key) {
    return jdbc
        .query(
            "SELECT result FROM " + table + " WHERE step_key = ?",
            (row, index) -> row.getString(1),
            key)
        .stream()
        .findFirst();
  }

  /** Throws unless the transaction that has just begun will commit the table's connection. */
  void requireJoined() {
    if (!TransactionSynchronizationManager.hasResource(
        Objects.requireNonNull(new DataSourceTransactionManager(dataSource).getDataSource()))) {
      throw new IllegalTransactionStateException(
          "the step's transaction does not include the primary DataSource, so it can't be recorded exactly once");
    }
  }

  /** Adds a record to the current transaction, or throws if another has committed one. */
  void insert(String key, JobContext job, String json) {
    jdbc.update(
        "INSERT INTO " + table + " (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?)",
        key,
        namespace,
        job.jobId(),
        job.executionId(),
        json,
        nextCheck());
  }

  private static long nextCheck() {
    return System.currentTimeMillis() + CHECK_AFTER.toMillis();
  }

  /**
   * Deletes all needless records now. After its reset, a test node repeats the IDs of executions.
   */
  void cleanUpAll() {
    cleanUp(nextCheck());
  }

  /**
   * Checks the records that are due at this time, in each database that the data source routes to.
   */
  private void cleanUp(long dueAtMillis) {
    try {
      cleanUp(jdbc, dueAtMillis);
      hasWarned = false;
    } catch (RuntimeException e) {
      if (!hasWarned && !cleaner.isShutdown()) {
        LOG.warn("Cleaning up the table " + table + " failed and will be retried: " + e);
      }
      hasWarned = true;
    }
    if (RoutingWatch.withoutProxies(dataSource) instanceof AbstractRoutingDataSource router) {
      for (DataSource target : router.getResolvedDataSources().values()) {
        try {
          cleanUp(new JdbcTemplate(target), dueAtMillis);
        } catch (RuntimeException e) {
          LOG.debug("A routing target was not cleaned up; it may be a replica", e);
        }
      }
    }
  }

  private void cleanUp(JdbcTemplate database, long dueAtMillis) {
    String select =
        "SELECT step_key, job_id, execution FROM %s WHERE check_at <= ? AND namespace = ? ORDER BY check_at LIMIT %d"
            .formatted(table, PAGE_ROWS);
    List<Row> page;
    do {
      page =
          database.query(
              select,
              (row, index) -> new Row(row.getString(1), row.getString(2), row.getString(3)),
              dueAtMillis,
              namespace);
      Map<String, Boolean> isOver = new HashMap<>();
      List<Object[]> needless = new ArrayList<>();
      List<Object[]> needed = new ArrayList<>();
      long next = Math.max(nextCheck(), dueAtMillis + 1);
      // A fixed order keeps instances that clean up at the same time from deadlocking.
      for (Row row : page.stream().sorted(Comparator.comparing(Row::key)).toList()) {
        if (isOver.computeIfAbsent(row.execution(), id -> isOver(row))) {
          needless.add(new Object[] {row.key()});
        } else {
          needed.add(new Object[] {next, row.key()});
        }
      }
      write(database, "DELETE FROM " + table + " WHERE step_key = ?", needless);
      write(database, "UPDATE " + table + " SET check_at = ? WHERE step_key = ?", needed);
    } while (page.size() == PAGE_ROWS && !cleaner.isShutdown());
  }

  private static void write(JdbcTemplate database, String sql, List<Object[]> rows) {
    if (!rows.isEmpty()) {
      commit(database, () -> database.batchUpdate(sql, rows));
    }
  }

  private boolean isOver(Row row) {
    try {
      return client
          .executions()
          .get(row.jobId(), row.execution())
          .outcome()
          .equals(Optional.of(Outcome.COMPLETED));
    } catch (ApiException e) {
      // A proxy's 404 has no type, and doesn't concern the execution.
      if (e.isNotFound() && !e.type().isEmpty()) {
        return true;
      }
      throw e;
    }
  }

  @Override
  public void close() {
    cleaner.shutdown();
  }
}
