package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.AsyncJobs;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RequestOption;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Makes one pass over the table, and sends the committed rows to the cluster.
 *
 * <p>A row stays locked from before its request until it is deleted, and only the oldest row of
 * each job is sent. The operations on one job therefore stay in order, however many instances run.
 * If the process dies, the database releases the lock and the row is sent again, which is harmless.
 * Every pass starts at the lowest ID, because transactions don't commit in the order of their IDs.
 */
final class OutboxRelay {
  static final System.Logger LOG = System.getLogger("io.scheduleddb.outbox");

  private static final int PAGE_ROWS = 100;

  /** The statuses that reject this operation itself. Any other failure is temporary. */
  private static final Set<Integer> REJECTIONS = Set.of(400, 403, 404, 409, 413, 422);

  private final AsyncJobs jobs;
  private final OutboxTable table;
  private final OutboxTransactions transactions;
  private long lastId = Long.MIN_VALUE;
  private int settled;
  private boolean isUnreachable;
  private @Nullable RuntimeException failure;

  OutboxRelay(AsyncJobs jobs, OutboxTable table, OutboxTransactions transactions) {
    this.jobs = jobs;
    this.table = table;
    this.transactions = transactions;
  }

  /** Returns the number of rows that this pass has deleted or marked as rejected. */
  int settled() {
    return settled;
  }

  /** Returns a temporary failure that left a row in the table, or null if there was none. */
  @Nullable RuntimeException failure() {
    return failure;
  }

  /** Sends the next page of rows in one transaction, and returns whether more may follow. */
  boolean sendPage() throws SQLException {
    return transactions.run(connection -> {
      List<Long> candidates = table.candidates(connection, lastId, PAGE_ROWS);
      if (candidates.isEmpty()) {
        return false;
      }
      lastId = candidates.get(candidates.size() - 1);
      List<OutboxRow> rows = table.lock(connection, candidates);
      send(connection, rows.stream().filter(row -> row.predecessors().isEmpty()).toList());
      for (OutboxRow row : rows) {
        boolean isDependent = !row.predecessors().isEmpty();
        if (isDependent && !isUnreachable && !table.waitsForPredecessor(connection, row)) {
          send(connection, List.of(row));
        }
      }
      return candidates.size() == PAGE_ROWS && !isUnreachable;
    });
  }

  /** Sends rows concurrently, which lets the client combine them into batches. */
  private void send(Connection connection, List<OutboxRow> rows) throws SQLException {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    rows.forEach(row -> requests.add(request(row)));
    List<Long> done = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      OutboxRow row = rows.get(i);
      RuntimeException thrown = failureOf(requests.get(i));
      if (thrown == null) {
        done.add(row.id());
      } else if (!(thrown instanceof ApiException problem) || !isRejection(problem)) {
        failure = thrown;
        isUnreachable |= !(thrown instanceof ApiException);
      } else if (isMoot(row, problem)) {
        done.add(row.id());
      } else {
        table.reject(connection, row.id(), String.valueOf(problem.getMessage()));
        settled++;
        LOG.log(
            Level.ERROR,
            "The server rejected outbox row %d for the job \"%s\": %s"
                .formatted(row.id(), row.jobId(), problem.getMessage()));
      }
    }
    table.delete(connection, done);
    settled += done.size();
  }

  private CompletableFuture<?> request(OutboxRow row) {
    JsonObject job = row.job();
    if (job == null) {
      return jobs.cancel(row.jobId());
    }
    return row.isCancelledLater()
        ? jobs.create(OutboxJobs.placeholder(job))
        : jobs.create(NewJob.fromJson(job), RequestOption.idempotencyKey(row.key()));
  }

  private static @Nullable RuntimeException failureOf(CompletableFuture<?> request) {
    try {
      request.get();
      return null;
    } catch (ExecutionException e) {
      return e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      request.cancel(true);
      Thread.currentThread().interrupt();
      return new IllegalStateException("interrupted while sending the outbox", e);
    }
  }

  /** A response without a problem type comes from a proxy, and says nothing about the operation. */
  private static boolean isRejection(ApiException problem) {
    return REJECTIONS.contains(problem.status()) && !problem.type().isEmpty();
  }

  /** Returns whether the rejection is harmless, because the job isn't meant to run anyway. */
  private static boolean isMoot(OutboxRow row, ApiException problem) {
    boolean isGoneOrFinished = problem.status() == 404 || problem.status() == 409;
    return row.job() == null ? isGoneOrFinished : row.isCancelledLater();
  }
}
