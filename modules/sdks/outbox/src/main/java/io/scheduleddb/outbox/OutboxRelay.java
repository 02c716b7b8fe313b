package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.outbox.RowOrder.Turn;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass over the table, and sends the committed rows to the cluster.
 *
 * <p>The pass reads pages of rows without locking them, and {@link RowOrder} divides them into
 * rounds. Each round is a transaction that locks its rows, sends them and deletes them. If the
 * process dies or freezes, the database releases the locks and the rows are sent again. That is
 * harmless, because a job's next row is sent only after this deletion has been committed.
 *
 * <p>Transactions don't commit in the order of their IDs. Every pass therefore starts at the lowest
 * ID, and ends at the highest one that was visible when it began. If it reads a row, it has then
 * also read each pending row that was committed before that one was written.
 */
final class OutboxRelay {
  static final System.Logger LOG = System.getLogger("io.scheduleddb.outbox");

  /** Small, because every pass reads it during an outage. */
  private static final int FIRST_PAGE_ROWS = 100;

  /** How often a long pass lets the cancellations overtake its backlog. */
  private static final Duration CANCELLATION_INTERVAL = Duration.ofSeconds(2);

  private final OutboxParts parts;
  private final OutboxTable table;
  private final Scope scope;
  private final boolean isForCancellations;
  private final RowOrder order = new RowOrder();
  private final KeyRuns runs;

  /** The ID of the last row that was read. */
  private long lastId = Long.MIN_VALUE;

  /** The ID of the last row to read, which the first page determines. */
  private long maxId = Long.MAX_VALUE;

  /** The size of the smallest row for which the cluster had no room. */
  private int refusedSize = Integer.MAX_VALUE;

  /** The number of rows that this pass has deleted or marked as rejected. */
  private int settled;

  private boolean isUnreachable;
  private @Nullable RuntimeException failure;

  /**
   * What a pass does.
   *
   * @param maxId the ID of the last row to send
   * @param isFlush whether it also deletes the rows that their writer awaits
   * @param timeLeft returns how much longer it may wait for the cluster
   */
  record Scope(long maxId, boolean isFlush, Supplier<Duration> timeLeft) {
    static final Scope BACKGROUND =
        new Scope(Long.MAX_VALUE, false, ChronoUnit.FOREVER::getDuration);

    static Scope flush(long maxId) {
      return new Scope(maxId, true, ChronoUnit.FOREVER::getDuration);
    }
  }

  private OutboxRelay(OutboxParts parts, Scope scope, boolean isForCancellations) {
    this.parts = parts;
    this.scope = scope;
    this.isForCancellations = isForCancellations;
    table = parts.table();
    runs = new KeyRuns(parts, order);
  }

  /**
   * Sends the rows that wait for no other relay, and returns whether there were any.
   *
   * @throws RuntimeException if a temporary failure has left a row in the table
   */
  static boolean sendUnlocked(OutboxParts parts, Scope scope) throws SQLException {
    return sendUnlocked(parts, scope, () -> {});
  }

  /** Also runs {@code onProgress} after each round, as long as rows are settled and none fails. */
  static boolean sendUnlocked(OutboxParts parts, Scope scope, Runnable onProgress)
      throws SQLException {
    OutboxRelay last = repeat(parts, scope, false, onProgress);
    if (last.failure != null) {
      throw last.failure;
    }
    parts.backoff().onSuccess();
    return last.settled > 0;
  }

  /** Makes passes until one settles no row. The result counts the rows of all passes. */
  private static OutboxRelay repeat(
      OutboxParts parts, Scope scope, boolean isForCancellations, Runnable onProgress)
      throws SQLException {
    int settled = 0;
    while (true) {
      OutboxRelay pass = new OutboxRelay(parts, scope, isForCancellations);
      pass.run(onProgress);
      // Another relay may have left rows to this one, because they waited for its rows.
      boolean backsOff = pass.failure != null && !scope.isFlush();
      if (pass.settled == 0 || backsOff || !pass.mayContinue()) {
        pass.settled += settled;
        return pass;
      }
      settled += pass.settled;
    }
  }

  private void run(Runnable onProgress) throws SQLException {
    long sinceNanos = System.nanoTime();
    do {
      if (!isForCancellations && System.nanoTime() - sinceNanos > CANCELLATION_INTERVAL.toNanos()) {
        // The rows that fail here fail again when this pass or the next one reaches them.
        settled += repeat(parts, scope, true, () -> {}).settled;
        sinceNanos = System.nanoTime();
      }
      long start = System.nanoTime();
      parts.confirmations().add(parts.transactions().run(this::sendRound));
      runs.onRound(Duration.ofNanos(System.nanoTime() - start));
      if (settled > 0 && failure == null) {
        onProgress.run();
      }
    } while ((lastId < maxId || !order.isEmpty()) && mayContinue());
  }

  private boolean mayContinue() {
    return !isUnreachable
        && !Thread.currentThread().isInterrupted()
        && !scope.timeLeft().get().isNegative();
  }

  /** Sends the next round, and returns the deleted rows that it has sent with their keys. */
  private List<OutboxRow> sendRound(Connection connection) throws SQLException {
    boolean isNewPage = order.isEmpty();
    if (isNewPage) {
      readPage(connection);
    }
    List<Turn> round =
        order.nextRound(this::lacksRoom, this::mayOvertake, parts.backoff().roundRows());
    if (round.isEmpty()) {
      return List.of();
    }
    List<OutboxRow> rows = round.stream().map(Turn::row).toList();
    try (RowLocks locks = new RowLocks(connection)) {
      List<OutboxRow> locked =
          table.lock(connection, isNewPage ? rows : table.refresh(connection, rows));
      Set<Long> overtaking =
          round.stream()
              .filter(Turn::isOvertaking)
              .map(turn -> turn.row().id())
              .collect(Collectors.toSet());
      long start = System.nanoTime();
      RowRequests requests = new RowRequests(parts, locks, scope.timeLeft());
      Map<Long, RuntimeException> failures = requests.send(locked, overtaking);
      Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
      parts.backoff().onRound((int) locked.stream().filter(row -> !row.cancels()).count(), elapsed);
      List<OutboxRow> deleted = settle(connection, round, locked, failures);
      if (!order.isEmpty() && mayContinue()) {
        List<Turn> heads = round.stream().filter(turn -> requests.hasCreated(turn.row())).toList();
        settled += runs.send(connection, heads, new RowRequests(parts, locks, scope.timeLeft()));
      }
      connection.commit();
      return deleted;
    }
  }

  private void readPage(Connection connection) throws SQLException {
    boolean isFirst = lastId == Long.MIN_VALUE;
    if (isFirst) {
      maxId = table.lastPending(connection, scope.maxId()).orElse(Long.MIN_VALUE);
    }
    if (lastId < maxId) {
      int limit = isFirst ? FIRST_PAGE_ROWS : SendBackoff.MAX_ROUND_ROWS;
      OutboxTable.Page page = table.page(connection, lastId, maxId, limit, isForCancellations);
      page.rows().forEach(order::add);
      lastId = page.lastId();
    }
  }

  /** Much smaller rows are still tried, so that one oversized job doesn't stop all others. */
  private boolean lacksRoom(OutboxRow row) {
    return row.size() >= refusedSize / 2 && parts.backoff().needsRoom(row);
  }

  /**
   * Returns whether a row may be postponing a job, which would run at its old time if the row
   * waited for room. The cluster puts a future time in order by itself.
   */
  private boolean mayOvertake(OutboxRow row) {
    return refusedSize < Integer.MAX_VALUE
        && row.replaces()
        && !row.cancels()
        && !parts.backoff().needsRoom(row)
        && row.isDueAfter(parts.clock().instant());
  }

  /** Deletes, rejects or leaves each row of a round, and returns the deleted ones. */
  private List<OutboxRow> settle(
      Connection connection,
      List<Turn> round,
      List<OutboxRow> sent,
      Map<Long, RuntimeException> failures)
      throws SQLException {
    List<OutboxRow> deleted = new ArrayList<>();
    int next = 0;
    for (Turn turn : round) {
      if (next == sent.size() || sent.get(next).id() != turn.row().id()) {
        order.leave(turn);
        continue;
      }
      OutboxRow row = sent.get(next++);
      RuntimeException thrown = failures.get(row.id());
      if (thrown == null) {
        if (scope.isFlush() || !parts.deliveries().isAwaitedElsewhere(row)) {
          deleted.add(row);
        }
      } else if (turn.isOvertaking() && thrown instanceof ApiException) {
        order.leave(turn);
        parts.backoff().onRefusal(row);
      } else if (thrown instanceof IllegalArgumentException
          || thrown instanceof DateTimeException
          || thrown instanceof ArithmeticException) {
        reject(connection, row, "the row is invalid: " + thrown.getMessage());
      } else if (thrown instanceof ApiException problem && Refusal.of(problem).isPermanent()) {
        reject(connection, row, String.valueOf(problem.getMessage()));
      } else {
        order.leave(turn);
        retryLater(row, thrown);
      }
    }
    table.deleteApplied(connection, deleted);
    settled += deleted.size();
    return deleted;
  }

  private void retryLater(OutboxRow row, RuntimeException thrown) {
    failure = thrown;
    if (thrown instanceof NoAnswerException || thrown instanceof RowRequests.AbortedException) {
      isUnreachable = true;
    } else if (!(thrown instanceof ApiException problem)) {
      // The cause may be a proxy or the client's settings, so the row isn't rejected.
      failure =
          new IllegalStateException("can't send outbox row " + row.id() + ": " + thrown, thrown);
    } else if (Refusal.of(problem) == Refusal.NO_ROOM) {
      refusedSize = Math.min(refusedSize, row.size());
      parts.backoff().onRefusal(row);
    }
  }

  private void reject(Connection connection, OutboxRow row, String problem) throws SQLException {
    table.reject(connection, row, problem);
    settled++;
    LOG.log(
        Level.ERROR,
        "Outbox row %d for the job \"%s\" was rejected: %s"
            .formatted(row.id(), row.jobId(), problem));
  }
}
