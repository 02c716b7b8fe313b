package io.scheduleddb.outbox;

import io.scheduleddb.outbox.RowOrder.Turn;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Sends a <em>run</em> of creates with one concurrency key in one request, during one pass.
 *
 * <p>The request is an atomic batch, because in any other, a later job could pass one that is
 * refused. After a refusal, the rows keep their turns, and the cause is found when it is sent
 * alone.
 *
 * <p>Such a batch can't carry the rows' idempotency keys, so the jobs' IDs identify repeated rows:
 * the cluster has either the job or its purge marker. A run only follows a <em>head</em>, a row of
 * the same round whose own create has succeeded. No sender gets past a row before that has
 * happened. The head stays locked, and is deleted together with the run.
 */
final class KeyRuns {
  /** Shorter runs are cheaper as further rounds, which all keys share. */
  private static final int MIN_ROWS = 8;

  private static final int GROWTH = 4;

  /** Cancellations overtake a backlog only between rounds. */
  private static final Duration SLOW_ROUND = Duration.ofSeconds(1);

  private final OutboxParts parts;
  private final RowOrder order;
  private int maxRows = MIN_ROWS;
  private boolean mayGrow;

  KeyRuns(OutboxParts parts, RowOrder order) {
    this.parts = parts;
    this.order = order;
  }

  /** Sends and deletes the runs that follow these heads, and returns the number of their rows. */
  int send(Connection connection, List<Turn> heads, RowRequests requests) throws SQLException {
    List<List<OutboxRow>> runs = lock(connection, order.runs(heads, this::mayFollow, maxRows));
    if (runs.isEmpty()) {
      return 0;
    }
    List<OutboxRow> created = requests.sendRuns(runs);
    mayGrow = created.size() == runs.stream().mapToInt(List::size).sum();
    maxRows = mayGrow ? maxRows : MIN_ROWS;
    parts.table().deleteApplied(connection, created);
    order.remove(created);
    return created.size();
  }

  /** Adapts the length of runs to the time that a round has taken. */
  void onRound(Duration elapsed) {
    if (elapsed.compareTo(SLOW_ROUND) > 0) {
      maxRows = Math.max(MIN_ROWS, maxRows / 2);
    } else if (mayGrow) {
      maxRows = Math.min(SendBackoff.MAX_ROUND_ROWS, maxRows * GROWTH);
    }
    mayGrow = false;
  }

  /** A batch has one span. Only an old row's key shows whether it has returned with a backup. */
  private boolean mayFollow(OutboxRow head, OutboxRow row) {
    return row.isOnlyCreate()
        && Objects.equals(TraceSuffix.read(head.body()), TraceSuffix.read(row.body()))
        && (!row.key().startsWith(Confirmations.PREFIX)
            || row.written().isAfter(parts.clock().instant().minus(Confirmations.DOUBTFUL_AGE)));
  }

  /** Locks the runs, and ends each before a row that is locked, gone or superseded. */
  private List<List<OutboxRow>> lock(Connection connection, List<List<OutboxRow>> runs)
      throws SQLException {
    List<OutboxRow> rows =
        runs.stream().filter(run -> run.size() >= MIN_ROWS).flatMap(List::stream).toList();
    Set<Long> locked =
        parts.table().lock(connection, parts.table().refresh(connection, rows)).stream()
            .filter(OutboxRow::isOnlyCreate)
            .map(OutboxRow::id)
            .collect(Collectors.toSet());
    return runs.stream()
        .map(run -> run.stream().takeWhile(row -> locked.contains(row.id())).toList())
        .filter(run -> !run.isEmpty())
        .toList();
  }
}
