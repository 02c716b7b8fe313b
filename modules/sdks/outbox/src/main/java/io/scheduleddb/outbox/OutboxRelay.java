package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass over the table, and sends the committed rows to the cluster.
 *
 * <p>A row stays locked from before its request until it is deleted, and only the oldest pending
 * row of each job is sent. The operations on one job therefore stay in order, however many
 * instances run. If the process dies, the database releases the lock and the row is sent again,
 * which is harmless. Every pass starts at the lowest ID, because transactions don't commit in the
 * order of their IDs.
 */
final class OutboxRelay {
  static final System.Logger LOG = System.getLogger("io.scheduleddb.outbox");

  /** Small, because every pass reads it during an outage. */
  private static final int FIRST_PAGE_ROWS = 100;

  /** Large enough for several batches, so that the relay and the cluster work at the same time. */
  private static final int PAGE_ROWS = 500;

  private final RowSender sender;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private final Confirmations confirmations;
  private final Deliveries deliveries;
  private final Scope scope;
  private long lastId = Long.MIN_VALUE;

  /** The jobs of the previous page. Their other rows have to wait, so the next page skips them. */
  private List<String> previousJobs = List.of();

  /** The rows that the current transaction deletes. */
  private final List<OutboxRow> deleted = new ArrayList<>();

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

  private OutboxRelay(OutboxParts parts, Scope scope) {
    this.scope = scope;
    confirmations = parts.confirmations();
    deliveries = parts.deliveries();
    sender = new RowSender(parts.client(), deliveries);
    table = parts.table();
    transactions = parts.transactions();
  }

  /**
   * Sends the rows that no other relay is sending, and returns whether there were any.
   *
   * @throws RuntimeException if a temporary failure has left a row in the table
   */
  static boolean sendUnlocked(OutboxParts parts, Scope scope) throws SQLException {
    return sendUnlocked(parts, scope, () -> {});
  }

  /** Also runs {@code onProgress} after each page, as long as rows are settled and none fails. */
  static boolean sendUnlocked(OutboxParts parts, Scope scope, Runnable onProgress)
      throws SQLException {
    boolean hasProgressed = false;
    OutboxRelay pass;
    do {
      pass = new OutboxRelay(parts, scope);
      boolean hasMore = true;
      while (hasMore) {
        hasMore = pass.sendPage() && pass.mayContinue();
        if (pass.settled > 0 && pass.failure == null) {
          onProgress.run();
        }
      }
      hasProgressed |= pass.settled > 0;
      // Settling a row can make the next row of its job sendable.
    } while (pass.settled > 0 && pass.mayContinue());
    if (pass.failure != null) {
      throw pass.failure;
    }
    return hasProgressed;
  }

  private boolean mayContinue() {
    return !Thread.currentThread().isInterrupted() && !scope.timeLeft().get().isNegative();
  }

  /** Sends the next page of rows in one transaction, and returns whether more may follow. */
  private boolean sendPage() throws SQLException {
    deleted.clear();
    boolean hasMore = sendAndCommitPage();
    confirmations.add(deleted);
    return hasMore;
  }

  private boolean sendAndCommitPage() throws SQLException {
    return transactions.run(connection -> {
      int limit = settled == 0 ? FIRST_PAGE_ROWS : PAGE_ROWS;
      List<OutboxTable.Position> candidates =
          table.pending(connection, lastId, scope.maxId(), previousJobs, limit);
      if (candidates.isEmpty()) {
        return false;
      }
      OutboxTable.Locked locked = table.lock(connection, candidates);
      List<OutboxTable.Position> page = candidates.subList(0, locked.positions());
      lastId = page.get(page.size() - 1).id();
      previousJobs = page.stream().map(OutboxTable.Position::jobId).distinct().toList();
      List<OutboxRow> independent = new ArrayList<>();
      List<OutboxRow> unique = new ArrayList<>();
      List<OutboxRow> dependent = new ArrayList<>();
      for (OutboxRow row : locked.rows()) {
        try {
          FieldRules.check("id", row.jobId());
          (row.takesUniqueKey() ? unique : row.predecessors().isEmpty() ? independent : dependent)
              .add(row);
        } catch (IllegalArgumentException e) {
          reject(connection, row, "the row is invalid: " + e.getMessage());
        }
      }
      send(connection, independent);
      sendUnique(connection, unique);
      for (OutboxRow row : dependent) {
        if (!isUnreachable && !table.waitsForPredecessor(connection, row)) {
          send(connection, List.of(row));
        }
      }
      return (candidates.size() == limit || page.size() < candidates.size()) && !isUnreachable;
    });
  }

  /** Sends rows with a unique key, unless an earlier cancellation may yet free that key. */
  private void sendUnique(Connection connection, List<OutboxRow> rows) throws SQLException {
    if (!rows.isEmpty() && !isUnreachable) {
      long limit = table.firstCancellation(connection, lastId);
      send(connection, rows.stream().filter(row -> row.id() <= limit).toList());
    }
  }

  /** Sends rows concurrently, which lets the client combine them into batches. */
  private void send(Connection connection, List<OutboxRow> rows) throws SQLException {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    rows.forEach(row -> requests.add(request(row)));
    // All requests end before the next statement, whose failure would unlock the rows.
    requests.forEach(this::failureOf);
    List<OutboxRow> done = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      OutboxRow row = rows.get(i);
      RuntimeException thrown = failureOf(requests.get(i));
      if (thrown == null) {
        if (scope.isFlush() || !deliveries.isAwaitedElsewhere(row)) {
          done.add(row);
        }
      } else if (thrown instanceof IllegalArgumentException) {
        reject(connection, row, "the row is invalid: " + thrown.getMessage());
      } else if (thrown instanceof ApiException problem
          && Refusal.of(problem) != Refusal.TEMPORARY) {
        reject(connection, row, String.valueOf(problem.getMessage()));
      } else {
        failure = thrown;
        isUnreachable |= !(thrown instanceof ApiException);
      }
    }
    table.deleteApplied(connection, done);
    deleted.addAll(done);
    settled += done.size();
  }

  private CompletableFuture<?> request(OutboxRow row) {
    try {
      return sender.send(row);
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(e);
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

  private @Nullable RuntimeException failureOf(CompletableFuture<?> request) {
    try {
      request.get(TimeUnit.NANOSECONDS.convert(scope.timeLeft().get()), TimeUnit.NANOSECONDS);
      return null;
    } catch (TimeoutException e) {
      sender.abort();
      return new IllegalStateException("the cluster did not answer in time", e);
    } catch (ExecutionException e) {
      return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (CancellationException e) {
      return e;
    } catch (InterruptedException e) {
      sender.abort();
      Thread.currentThread().interrupt();
      return new IllegalStateException("interrupted while sending the outbox", e);
    }
  }
}
