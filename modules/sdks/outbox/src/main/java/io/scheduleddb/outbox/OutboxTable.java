package io.scheduleddb.outbox;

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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outbox's SQL, which is the same for PostgreSQL, MySQL and MariaDB.
 *
 * <p>Rows of the same job are looked up with lists of IDs, not with joins or subqueries. The
 * table's size changes faster than its statistics, and MariaDB would then scan a backlog once for
 * each row.
 */
final class OutboxTable {
  static final String DEFAULT_NAME = "scheduled_db_outbox";

  private static final int MAX_PROBLEM_LENGTH = 2000;
  private static final int MAX_PAGE_BYTES = 512 << 10;
  private static final int MAX_SUPERSEDED_ROWS = 10_000;

  private static final String HIDDEN_OPERATIONS =
      Stream.of(Operation.values())
          .filter(Operation::isHidden)
          .map(Operation::text)
          .collect(Collectors.joining("', '", "('", "')"));

  /** Whether a row is waiting to be sent; see {@link Operation}. */
  private static final String IS_PENDING =
      "(problem IS NULL OR (operation IN "
          + HIDDEN_OPERATIONS
          + " AND problem NOT LIKE '"
          + Operation.REJECTED
          + "%'))";

  private final String name;

  /** A row's ID and its job. */
  record Position(long id, String jobId) {}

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
          case "PostgreSQL", "H2" -> "postgresql.sql";
          case "MySQL", "MariaDB" -> "mysql.sql";
          default ->
              throw new SQLFeatureNotSupportedException(
                  "unsupported database "
                      + product
                      + "; expected PostgreSQL, MySQL, MariaDB or H2");
        };
    try (InputStream in = Objects.requireNonNull(OutboxTable.class.getResourceAsStream(file))) {
      String ddl = new String(in.readAllBytes(), StandardCharsets.UTF_8);
      update(connection, ddl.replace(DEFAULT_NAME, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void insertCancellation(Connection connection, String jobId, Instant now) throws SQLException {
    insert(connection, Operation.CANCEL, jobId, null, UUID.randomUUID().toString(), now);
  }

  /** Adds a row. {@code job} is null for a cancellation. */
  void insert(
      Connection connection,
      Operation operation,
      String jobId,
      @Nullable String body,
      String rowKey,
      Instant now)
      throws SQLException {
    update(
        connection,
        "INSERT INTO {table} (job_id, operation, body, row_key, written, problem)"
            + " VALUES (?, ?, ?, ?, ?, ?)",
        jobId,
        operation.text(),
        body,
        rowKey,
        now.toEpochMilli(),
        operation.initialProblem());
  }

  /** Returns the ID of the last pending row, up to {@code maxId}. */
  Optional<Long> lastPending(Connection connection, long maxId) throws SQLException {
    String sql =
        "SELECT id FROM {table} WHERE id <= ? AND " + IS_PENDING + " ORDER BY id DESC LIMIT 1";
    return query(connection, row -> row.getLong(1), sql, maxId).stream().findFirst();
  }

  boolean hasPending(Connection connection, String jobId) throws SQLException {
    return !lines(connection, List.of(jobId)).isEmpty();
  }

  boolean isPending(Connection connection, String jobId, String rowKey) throws SQLException {
    String sql = "SELECT id FROM {table} WHERE job_id = ? AND row_key = ? AND " + IS_PENDING;
    return !query(connection, row -> true, sql, jobId, rowKey).isEmpty();
  }

  /** Deletes the row with this key if it was rejected, and returns whether it was. */
  boolean discardByKey(Connection connection, String jobId, String rowKey) throws SQLException {
    String sql = "SELECT id FROM {table} WHERE job_id = ? AND row_key = ?";
    List<Long> ids = query(connection, row -> row.getLong(1), sql, jobId, rowKey);
    return !ids.isEmpty() && discard(connection, ids.get(0));
  }

  /** Returns the ID of a job's last pending row, or 0. */
  long lastPendingOf(Connection connection, String jobId) throws SQLException {
    String sql = "SELECT MAX(id) FROM {table} WHERE job_id = ? AND " + IS_PENDING;
    return query(connection, row -> row.getLong(1), sql, jobId).get(0);
  }

  /** Returns the problem of a job's last rejected row, or of only the row with this key. */
  Optional<String> rejection(Connection connection, String jobId, @Nullable String rowKey)
      throws SQLException {
    String sql =
        "SELECT problem FROM {table} WHERE job_id = ? AND row_key LIKE ? AND NOT "
            + IS_PENDING
            + " ORDER BY id DESC LIMIT 1";
    return query(connection, row -> row.getString(1), sql, jobId, rowKey == null ? "%" : rowKey)
        .stream()
        .findFirst();
  }

  /** Returns a page of pending rows, without locking them. */
  List<Position> pending(
      Connection connection, long afterId, long maxId, List<String> skippedJobs, int limit)
      throws SQLException {
    String sql =
        "SELECT id, job_id FROM {table} WHERE id > ? AND id <= ? AND "
            + IS_PENDING
            + (skippedJobs.isEmpty() ? "" : " AND job_id NOT IN " + list(skippedJobs))
            + (" ORDER BY id LIMIT " + limit);
    List<Object> values = new ArrayList<>(List.of(afterId, maxId));
    values.addAll(skippedJobs);
    return query(connection, OutboxTable::position, sql, values.toArray());
  }

  private static Position position(ResultSet row) throws SQLException {
    return new Position(row.getLong(1), row.getString(2));
  }

  /** The rows that were locked among the first {@code positions} of a page. */
  record Locked(List<OutboxRow> rows, int positions) {}

  /**
   * Locks and reads the rows that are next in line for their job, unless they are locked. It stops
   * early if they are large.
   */
  Locked lock(Connection connection, List<Position> page) throws SQLException {
    Map<Long, Line> lines =
        lines(connection, page.stream().map(Position::jobId).distinct().toList());
    List<Long> ids = new ArrayList<>();
    int positions = 0;
    for (long bytes = 0; positions < page.size() && bytes < MAX_PAGE_BYTES; positions++) {
      Line line = lines.get(page.get(positions).id());
      if (line != null) {
        ids.add(line.first());
        bytes += line.maxBodyBytes();
      }
    }
    return new Locked(read(connection, tryLock(connection, ids), lines), positions);
  }

  private List<OutboxRow> read(Connection connection, List<Long> locked, Map<Long, Line> lines)
      throws SQLException {
    if (locked.isEmpty()) {
      return List.of();
    }
    return query(
        connection,
        row -> row(connection, row, Objects.requireNonNull(lines.get(row.getLong(1)))),
        "SELECT id, job_id, operation, body, row_key, written FROM {table} WHERE id IN "
            + (list(locked) + " AND " + IS_PENDING + " ORDER BY id"),
        locked.toArray());
  }

  /** The IDs of some pending rows of one job, or 0 where it has no such row. */
  private record Line(long first, long lastCancel, long lastReplace, long maxBodyBytes) {}

  /** Returns the line of each job by the ID of its first row. */
  private Map<Long, Line> lines(Connection connection, List<String> jobIds) throws SQLException {
    String sql =
        "SELECT MIN(id), MAX(CASE WHEN operation = 'cancel' THEN id END),"
            + " MAX(CASE WHEN operation = 'replace' THEN id END), MAX(OCTET_LENGTH(body))"
            + " FROM {table} WHERE job_id IN "
            + (list(jobIds) + " AND " + IS_PENDING + " GROUP BY job_id");
    RowReader<Line> reader =
        row -> new Line(row.getLong(1), row.getLong(2), row.getLong(3), row.getLong(4));
    return query(connection, reader, sql, jobIds.toArray()).stream()
        .collect(Collectors.toMap(Line::first, line -> line));
  }

  private List<Long> tryLock(Connection connection, List<Long> ids) throws SQLException {
    String sql = "SELECT id FROM {table} WHERE id IN " + list(ids) + " FOR UPDATE SKIP LOCKED";
    return ids.isEmpty() ? ids : query(connection, row -> row.getLong(1), sql, ids.toArray());
  }

  private OutboxRow row(Connection connection, ResultSet row, Line line) throws SQLException {
    return new OutboxRow(
        row.getLong(1),
        row.getString(2),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        Instant.ofEpochMilli(row.getLong(6)),
        line.lastCancel() > line.first(),
        line.lastReplace() > line.first() ? body(connection, line.lastReplace()) : null);
  }

  private @Nullable String body(Connection connection, long id) throws SQLException {
    String sql = "SELECT body FROM {table} WHERE id = ? AND body IS NOT NULL";
    return query(connection, row -> row.getString(1), sql, id).stream().findFirst().orElse(null);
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
                + " AND id < ? AND operation <> 'cancel' AND "
                + IS_PENDING
                + " LIMIT 1",
            values.toArray())
        .isEmpty();
  }

  /** Returns the ID of the first pending cancellation, or {@code maxId} if none precedes that. */
  long firstCancellation(Connection connection, long maxId) throws SQLException {
    String sql =
        "SELECT id FROM {table} WHERE id < ? AND operation = 'cancel' AND "
            + IS_PENDING
            + " ORDER BY id LIMIT 1";
    return query(connection, row -> row.getLong(1), sql, maxId).stream().findFirst().orElse(maxId);
  }

  /** Deletes applied rows, and the rejected rows that a cancellation or replacement supersedes. */
  void deleteApplied(Connection connection, List<OutboxRow> rows) throws SQLException {
    Map<String, Long> superseding =
        rows.stream()
            .filter(
                row -> row.operation() == Operation.CANCEL || row.operation() == Operation.REPLACE)
            .collect(Collectors.toMap(OutboxRow::jobId, OutboxRow::id));
    if (!superseding.isEmpty()) {
      List<String> jobIds = List.copyOf(superseding.keySet());
      String sql =
          "SELECT id, job_id FROM {table} WHERE job_id IN "
              + (list(jobIds) + " AND NOT " + IS_PENDING + " LIMIT " + MAX_SUPERSEDED_ROWS);
      List<Long> superseded =
          query(connection, OutboxTable::position, sql, jobIds.toArray()).stream()
              .filter(row -> row.id() < superseding.getOrDefault(row.jobId(), Long.MIN_VALUE))
              .map(Position::id)
              .toList();
      delete(connection, tryLock(connection, superseded));
    }
    delete(connection, rows.stream().map(OutboxRow::id).toList());
  }

  private void delete(Connection connection, List<Long> ids) throws SQLException {
    if (!ids.isEmpty() && connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      update(connection, "DELETE FROM {table} WHERE id IN " + list(ids), ids.toArray());
      return;
    }
    // In MySQL, a plan that scans for several rows would wait for other locked ones.
    try (PreparedStatement statement = prepare(connection, "DELETE FROM {table} WHERE id = ?")) {
      for (long id : ids) {
        statement.setLong(1, id);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  void reject(Connection connection, OutboxRow row, String problem) throws SQLException {
    boolean isHidden = Operation.find(row.operationText()).filter(Operation::isHidden).isPresent();
    // PostgreSQL can't store the NUL character, which a problem may quote from the job.
    String text =
        problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_LENGTH)).replace('\0', ' ');
    String sql = "UPDATE {table} SET problem = ? WHERE id = ?";
    update(connection, sql, isHidden ? Operation.REJECTED + text : text, row.id());
  }

  /** Makes a rejected row pending. An old one gets a key with which the cluster won't doubt it. */
  boolean retry(Connection connection, long id, Instant now) throws SQLException {
    update(
        connection,
        "UPDATE {table} SET row_key = ? WHERE id = ? AND row_key LIKE ? AND written < ? AND NOT "
            + IS_PENDING,
        UUID.randomUUID().toString(),
        id,
        Confirmations.PREFIX + "%",
        now.minus(Confirmations.DOUBTFUL_AGE).toEpochMilli());
    String sql =
        ("UPDATE {table} SET problem = CASE WHEN operation IN " + HIDDEN_OPERATIONS + " THEN ? END")
            + (" WHERE id = ? AND NOT " + IS_PENDING);
    return update(connection, sql, Operation.REPLACE.initialProblem(), id) > 0;
  }

  boolean discard(Connection connection, long id) throws SQLException {
    return update(connection, "DELETE FROM {table} WHERE id = ? AND NOT " + IS_PENDING, id) > 0;
  }

  List<RejectedOperation> rejected(Connection connection, int limit) throws SQLException {
    return query(
        connection,
        row ->
            new RejectedOperation(
                row.getLong(1), row.getString(2), row.getString(3), row.getString(4)),
        "SELECT id, job_id, operation, problem FROM {table} WHERE NOT "
            + IS_PENDING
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
            "SELECT COUNT(since), COUNT(*) - COUNT(since), MIN(since) FROM"
                + (" (SELECT CASE WHEN "
                    + IS_PENDING
                    + " THEN written END AS since FROM {table}) o"))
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
