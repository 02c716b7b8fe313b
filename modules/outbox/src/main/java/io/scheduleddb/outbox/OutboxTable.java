package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The outbox's SQL, which is the same for PostgreSQL, MySQL and MariaDB. */
final class OutboxTable {
  static final String DEFAULT_NAME = "scheduled_db_outbox";

  private static final int MAX_PROBLEM_LENGTH = 2000;

  private static final String IS_CANCELLED_LATER =
      "o.operation = 'create' AND EXISTS (SELECT 1 FROM {table} l"
          + " WHERE l.job_id = o.job_id AND l.id > o.id AND l.operation = 'cancel')";
  private static final String IS_SENDABLE = "(o.problem IS NULL OR (" + IS_CANCELLED_LATER + "))";

  private final String name;

  @FunctionalInterface
  private interface RowReader<T> {
    T read(ResultSet row) throws SQLException;
  }

  OutboxTable(String name) {
    this.name = name;
  }

  void create(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    String file =
        switch (product) {
          case "PostgreSQL" -> "postgresql.sql";
          case "MySQL", "MariaDB" -> "mysql.sql";
          default ->
              throw new SQLFeatureNotSupportedException(
                  "unsupported database " + product + "; expected PostgreSQL, MySQL or MariaDB");
        };
    try (InputStream in = Objects.requireNonNull(OutboxTable.class.getResourceAsStream(file))) {
      String ddl = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      update(connection, ddl.replace(DEFAULT_NAME, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds a row that creates a job, or that cancels it if {@code body} is null. */
  void insert(Connection connection, String jobId, @Nullable String body, Instant now)
      throws SQLException {
    update(
        connection,
        "INSERT INTO {table} (job_id, operation, body, row_key, written) VALUES (?, ?, ?, ?, ?)",
        jobId,
        body == null ? "cancel" : "create",
        body,
        UUID.randomUUID().toString(),
        now.toEpochMilli());
  }

  /** Returns the IDs of rows that no earlier row of the same job precedes, without locking them. */
  List<Long> candidates(Connection connection, long afterId, int limit) throws SQLException {
    return query(
        connection,
        row -> row.getLong(1),
        "SELECT o.id FROM {table} o WHERE o.id > ? AND "
            + IS_SENDABLE
            + " AND NOT EXISTS (SELECT 1 FROM {table} e WHERE e.job_id = o.job_id AND e.id < o.id)"
            + " ORDER BY o.id LIMIT ?",
        afterId,
        limit);
  }

  /**
   * Locks and reads the candidates that no other instance has locked. The lock is a separate
   * statement, because databases differ in whether {@code SKIP LOCKED} applies to subqueries.
   */
  List<OutboxRow> lock(Connection connection, List<Long> candidates) throws SQLException {
    List<Long> locked =
        query(
            connection,
            row -> row.getLong(1),
            "SELECT id FROM {table} WHERE id IN " + list(candidates) + " FOR UPDATE SKIP LOCKED",
            candidates.toArray());
    if (locked.isEmpty()) {
      return List.of();
    }
    return query(
        connection,
        OutboxTable::row,
        "SELECT o.id, o.job_id, o.body, o.row_key, CASE WHEN "
            + IS_CANCELLED_LATER
            + " THEN 1 ELSE 0 END FROM {table} o WHERE o.id IN "
            + list(locked)
            + " AND "
            + IS_SENDABLE
            + " ORDER BY o.id",
        locked.toArray());
  }

  private static OutboxRow row(ResultSet row) throws SQLException {
    String body = row.getString(3);
    return new OutboxRow(
        row.getLong(1),
        row.getString(2),
        body == null ? null : JsonObject.parse(body),
        row.getString(4),
        row.getInt(5) == 1);
  }

  /** Returns whether an earlier row creates one of the jobs that this row's job depends on. */
  boolean waitsForPredecessor(Connection connection, OutboxRow row) throws SQLException {
    List<Object> values = new ArrayList<>(row.predecessors());
    values.add(row.id());
    return !query(
            connection,
            found -> true,
            "SELECT 1 FROM {table} WHERE job_id IN "
                + list(row.predecessors())
                + " AND id < ? AND operation = 'create' AND problem IS NULL LIMIT 1",
            values.toArray())
        .isEmpty();
  }

  /** Deletes rows one by one, so that no query plan can scan and wait for other locked rows. */
  void delete(Connection connection, List<Long> ids) throws SQLException {
    try (PreparedStatement statement = prepare(connection, "DELETE FROM {table} WHERE id = ?")) {
      for (long id : ids) {
        statement.setLong(1, id);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  void reject(Connection connection, long id, String problem) throws SQLException {
    // PostgreSQL can't store the NUL character, which a problem may quote from the job.
    String text = problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_LENGTH));
    update(connection, "UPDATE {table} SET problem = ? WHERE id = ?", text.replace('\0', ' '), id);
  }

  boolean retry(Connection connection, long id) throws SQLException {
    String sql = "UPDATE {table} SET problem = NULL WHERE id = ? AND problem IS NOT NULL";
    return update(connection, sql, id) > 0;
  }

  boolean discard(Connection connection, long id) throws SQLException {
    return update(connection, "DELETE FROM {table} WHERE id = ? AND problem IS NOT NULL", id) > 0;
  }

  List<RejectedOperation> rejected(Connection connection, int limit) throws SQLException {
    return query(
        connection,
        row ->
            new RejectedOperation(
                row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
        "SELECT id, job_id, operation, problem FROM {table} WHERE problem IS NOT NULL"
            + " ORDER BY id LIMIT ?",
        limit);
  }

  OutboxStatus status(Connection connection, Instant now) throws SQLException {
    return query(
            connection,
            row -> {
              long pending = row.getLong(1);
              long ageMs = pending == 0 ? 0 : Math.max(0, now.toEpochMilli() - row.getLong(3));
              return new OutboxStatus(pending, row.getLong(2), Duration.ofMillis(ageMs));
            },
            "SELECT COUNT(*) - COUNT(problem), COUNT(problem),"
                + " MIN(CASE WHEN problem IS NULL THEN written END) FROM {table}")
        .get(0);
  }

  private static String list(List<?> values) {
    return "(" + String.join(", ", Collections.nCopies(values.size(), "?")) + ")";
  }

  private PreparedStatement prepare(Connection connection, String sql) throws SQLException {
    return connection.prepareStatement(sql.replace("{table}", name));
  }

  private int update(Connection connection, String sql, @Nullable Object... values)
      throws SQLException {
    try (PreparedStatement statement = prepare(connection, sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  private <T> List<T> query(
      Connection connection, RowReader<T> reader, String sql, @Nullable Object... values)
      throws SQLException {
    try (PreparedStatement statement = prepare(connection, sql)) {
      bind(statement, values);
      try (ResultSet rows = statement.executeQuery()) {
        List<T> all = new ArrayList<>();
        while (rows.next()) {
          all.add(reader.read(rows));
        }
        return all;
      }
    }
  }

  private static void bind(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }
}
