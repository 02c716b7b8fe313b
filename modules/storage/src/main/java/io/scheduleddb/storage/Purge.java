package io.scheduleddb.storage;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.store.JobStore.Purged;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.HistoryRows;
import io.scheduleddb.storage.table.IdempotencyKeyTable;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/// Deletes expired rows. Every replica deletes the same rows, because each query is ordered by
/// stored values. Every query uses an index.
///
/// A purge has a budget of rows. Each job (with its spec, labels and entries), outcome, attempt,
/// deleted job's row and idempotency key counts as one row. Attempts are deleted before their
/// outcome, and history before its job, so running out of budget never leaves orphaned rows, or an
/// execution that has attempts but no outcome and therefore looks open.
final class Purge {
  /// A finished job is kept while it has an open lease or an open resumable execution, which can
  /// outlast the retention.
  private static final String FINISHED =
      """
      SELECT number FROM job INDEXED BY job_finished
      WHERE status >= 10 AND declaration IS NOT 2 AND updated_at < ?
        AND NOT EXISTS (SELECT 1 FROM slot_entry INDEXED BY lease_by_kind
          WHERE lease_kind IN (0, 1) AND slot_entry.job = number)
        AND NOT EXISTS (SELECT 1 FROM slot_entry e CROSS JOIN execution_input i USING (job, due)
          WHERE e.job = number AND i.name = '!steps')
      ORDER BY updated_at, number LIMIT ?\
      """;

  /// See `ExecutionNote.CANCELLATION_PREFIX`.
  private static final String DELETED =
      """
      SELECT number FROM deleted_job
      WHERE NOT EXISTS (SELECT 1 FROM execution_input
        WHERE job = number AND due = 0 AND name > '!cancelling:' AND name < '!cancelling:~')
      ORDER BY number LIMIT ?\
      """;

  private static final String UNMARK = "DELETE FROM deleted_job WHERE number = ?";
  private static final String OLD =
      """
      SELECT job, due FROM ledger INDEXED BY ledger_by_age
      WHERE recorded_at < ? ORDER BY recorded_at, job, due LIMIT ?\
      """;

  private final Session session;
  private final SqliteWriter writer;
  private final IdempotencyKeyTable keys;
  private final HistoryRows rows;
  private int jobs;

  Purge(Session session, SqliteWriter writer, IdempotencyKeyTable keys, HistoryRows rows) {
    this.session = session;
    this.writer = writer;
    this.keys = keys;
    this.rows = rows;
  }

  Purged run(
      Instant before, Instant keysBefore, int limit, Predicate<Job> leavesDeclarationMarker) {
    int left = limit;
    jobs = 0;
    left = finishedJobs(before, left, leavesDeclarationMarker);
    left = deletedJobs(left);
    left = oldExecutions(before, left);
    left -= keys.purge(keysBefore, left);
    return new Purged(limit - left, jobs);
  }

  private int finishedJobs(Instant before, int budget, Predicate<Job> leavesDeclarationMarker) {
    int left = budget;
    for (long number : session.sql(FINISHED).instant(before).number(left).all(Row::number)) {
      left -= history(number, left);
      Job job = left == 0 ? null : writer.job(number);
      if (job == null) {
        break;
      }
      writer.purgeJob(job, leavesDeclarationMarker.test(job));
      jobs++;
      left--;
    }
    return left;
  }

  private int deletedJobs(int budget) {
    int left = budget;
    for (long number : session.sql(DELETED).number(left).all(Row::number)) {
      left -= history(number, left);
      if (left == 0) {
        break;
      }
      left -= session.sql(UNMARK).number(number).run();
    }
    return left;
  }

  private int history(long job, int budget) {
    int attempts = rows.attempts(job, budget);
    return attempts + rows.outcomes(job, budget - attempts);
  }

  private int oldExecutions(Instant before, int budget) {
    List<ExecutionKey> old =
        session
            .sql(OLD)
            .instant(before)
            .number(budget)
            .all(row -> new ExecutionKey(row.number(), row.instant()));
    int left = budget;
    for (ExecutionKey it : old) {
      left -= rows.attempts(it.job, it.due, left);
      if (left == 0) {
        break;
      }
      left -= rows.outcome(it.job, it.due);
    }
    return left;
  }

  private record ExecutionKey(long job, Instant due) {}
}
