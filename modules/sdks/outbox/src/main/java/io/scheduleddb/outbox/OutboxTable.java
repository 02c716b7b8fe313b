package io.scheduleddb.outbox;

import io.scheduleddb.outbox.OutboxRow.Line;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
  private record Position(long id, String jobId) {}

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
    return lastPendingOf(connection, jobId) != 0;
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

  /** Some rows in the order of their IDs, and the ID after which the next page begins. */
  record Page(List<OutboxRow> rows, long lastId) {}

  /**
   * Reads pending rows without locking them. It stops early if they are large.
   *
   * @param isForCancellations whether to read only the first row of each job with a cancellation
   */
  Page page(Connection connection, long afterId, long maxId, int limit, boolean isForCancellations)
      throws SQLException {
    String sql =
        ("SELECT id, job_id FROM {table} WHERE id > ? AND id <= ? AND " + IS_PENDING)
            + (isForCancellations ? " AND operation = 'cancel'" : "")
            + (" ORDER BY id LIMIT " + limit);
    List<Position> positions = query(connection, OutboxTable::position, sql, afterId, maxId);
    Map<String, Summary> summaries =
        summaries(connection, positions.stream().map(Position::jobId).distinct().toList());
    List<Long> ids = new ArrayList<>();
    int count = 0;
    for (long bytes = 0; count < positions.size() && bytes < MAX_PAGE_BYTES; count++) {
      Summary summary = summaries.get(positions.get(count).jobId());
      ids.add(isForCancellations && summary != null ? summary.first() : positions.get(count).id());
      bytes += summary == null ? 0 : summary.maxBodyBytes();
    }
    boolean isLast = count == positions.size() && count < limit;
    List<OutboxRow> rows = withLines(connection, read(connection, ids), summaries);
    return new Page(
        // Another relay may have sent a cancellation in the meantime.
        isForCancellations ? rows.stream().filter(OutboxRow::cancels).toList() : rows,
        isLast ? maxId : positions.get(count - 1).id());
  }

  private static Position position(ResultSet row) throws SQLException {
    return new Position(row.getLong(1), row.getString(2));
  }

  private List<OutboxRow> read(Connection connection, List<Long> ids) throws SQLException {
    String sql =
        "SELECT id, job_id, operation, body, row_key, written FROM {table} WHERE id IN "
            + (list(ids) + " AND " + IS_PENDING + " ORDER BY id");
    return ids.isEmpty() ? List.of() : query(connection, OutboxTable::row, sql, ids.toArray());
  }

  private static OutboxRow row(ResultSet row) throws SQLException {
    return new OutboxRow(
        row.getLong(1),
        row.getString(2),
        row.getString(3),
        row.getString(4),
        row.getString(5),
        Instant.ofEpochMilli(row.getLong(6)),
        Line.EMPTY);
  }

  /** Returns the rows with the current lines of their jobs. */
  List<OutboxRow> refresh(Connection connection, List<OutboxRow> rows) throws SQLException {
    List<String> jobIds = rows.stream().map(OutboxRow::jobId).toList();
    return withLines(connection, rows, summaries(connection, jobIds));
  }

  /** A job's {@link Line} without the replacement's body. */
  private record Summary(long first, long lastCancel, long lastReplace, long maxBodyBytes) {}

  private Map<String, Summary> summaries(Connection connection, List<String> jobIds)
      throws SQLException {
    if (jobIds.isEmpty()) {
      return Map.of();
    }
    String sql =
        "SELECT job_id, MIN(id), MAX(CASE WHEN operation = 'cancel' THEN id END),"
            + " MAX(CASE WHEN operation = 'replace' THEN id END), MAX(OCTET_LENGTH(body))"
            + " FROM {table} WHERE job_id IN "
            + (list(jobIds) + " AND " + IS_PENDING + " GROUP BY job_id");
    RowReader<Map.Entry<String, Summary>> reader =
        row ->
            Map.entry(
                row.getString(1),
                new Summary(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5)));
    return query(connection, reader, sql, jobIds.toArray()).stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  private List<OutboxRow> withLines(
      Connection connection, List<OutboxRow> rows, Map<String, Summary> summaries)
      throws SQLException {
    Map<String, Line> lines = new HashMap<>();
    for (OutboxRow row : rows) {
      Summary job = summaries.get(row.jobId());
      if (job != null && !lines.containsKey(row.jobId())) {
        String body = job.lastReplace() > job.first() ? body(connection, job.lastReplace()) : null;
        lines.put(row.jobId(), new Line(job.first(), job.lastCancel(), job.lastReplace(), body));
      }
    }
    return rows.stream().map(row -> row.in(lines.getOrDefault(row.jobId(), Line.EMPTY))).toList();
  }

  private @Nullable String body(Connection connection, long id) throws SQLException {
    String sql = "SELECT body FROM {table} WHERE id = ? AND body IS NOT NULL";
    return query(connection, row -> row.getString(1), sql, id).stream().findFirst().orElse(null);
  }

  /** Locks and returns the rows that are first in their line, still pending and not locked. */
  List<OutboxRow> lock(Connection connection, List<OutboxRow> rows) throws SQLException {
    List<Long> first =
        rows.stream().filter(row -> row.id() == row.line().first()).map(OutboxRow::id).toList();
    Set<Long> locked = Set.copyOf(tryLock(connection, first, IS_PENDING));
    return rows.stream().filter(row -> locked.contains(row.id())).toList();
  }

  private List<Long> tryLock(Connection connection, List<Long> ids, String condition)
      throws SQLException {
    String sql =
        "SELECT id FROM {table} WHERE id IN "
            + (list(ids) + " AND " + condition + " FOR UPDATE SKIP LOCKED");
    return ids.isEmpty() ? ids : query(connection, row -> row.getLong(1), sql, ids.toArray());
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
      delete(connection, tryLock(connection, superseded, "NOT " + IS_PENDING));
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
