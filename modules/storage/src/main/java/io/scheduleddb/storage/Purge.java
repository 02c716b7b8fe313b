package io.scheduleddb.storage;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.HistoryCommand.Recorded;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.Purged;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.HistoryRows;
import io.scheduleddb.storage.table.IdempotencyKeyTable;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Deletes expired rows. Every replica deletes the same rows, because each query is ordered by
/// stored values. Every query uses an index.
///
/// A purge has a budget of rows. Each job (with its spec, labels and entries), outcome, attempt,
/// deleted job's row and idempotency key counts as one row. Attempts are deleted before their
/// outcome, and history before its job, so running out of budget never leaves orphaned rows, or an
/// execution that has attempts but no outcome and therefore looks open.
final class Purge {
  private static final String FINISHED =
      """
      SELECT updated_at, number FROM job INDEXED BY job_finished
      WHERE status >= 10 AND declaration IS NOT 2 AND updated_at < ?1
        AND (updated_at, number) > (?2, ?3)
      ORDER BY updated_at, number LIMIT ?4\
      """;

  /// Selects the deleted jobs, except those whose descendants or followers are still being ended.
  /// Those operations read the job's records; see `ExecutionNote.CANCELLATION_PREFIX`.
  private static final String DELETED =
      """
      SELECT number FROM deleted_job
      WHERE NOT EXISTS (SELECT 1 FROM execution_input
        WHERE job = number AND due = 0 AND name > '!cancelling:' AND name < '!cancelling:~')
      AND NOT EXISTS (SELECT 1 FROM execution_input
        WHERE job = number AND due = 0 AND name > '!follower:' AND name < '!follower:~')
      ORDER BY number LIMIT ?\
      """;

  private static final String UNMARK = "DELETE FROM deleted_job WHERE number = ?";
  private static final String OLD =
      """
      SELECT job, due, recorded_at FROM ledger INDEXED BY ledger_by_age
      WHERE (recorded_at, job, due) > (?, ?, ?) AND recorded_at < ?
      ORDER BY recorded_at, job, due LIMIT ?\
      """;

  private static final Recorded START =
      new Recorded(0, Instant.EPOCH, Instant.ofEpochMilli(Long.MIN_VALUE));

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
      Instant before,
      Instant keysBefore,
      int limit,
      Predicate<Job> isPinned,
      Predicate<Job> leavesDeclarationMarker,
      JobStore.Sweep sweep) {
    int left = limit;
    jobs = 0;
    left = finishedJobs(before, left, isPinned, leavesDeclarationMarker);
    left = deletedJobs(left);
    left = oldExecutions(before, left, sweep);
    left -= keys.purge(keysBefore, left);
    return new Purged(limit - left, jobs);
  }

  /// Pinned jobs cost no budget, because they would otherwise block the purge of all later ones.
  private int finishedJobs(
      Instant before, int budget, Predicate<Job> isPinned, Predicate<Job> leavesDeclarationMarker) {
    int left = budget;
    List<Finished> page = finished(before, new Finished(Long.MIN_VALUE, 0), left);
    while (!page.isEmpty()) {
      for (Finished each : page) {
        Job job = left == 0 ? null : writer.job(each.number);
        if (job != null && !isPinned.test(job)) {
          left -= finishedJob(job, left, leavesDeclarationMarker);
        }
      }
      page = left == 0 ? List.of() : finished(before, page.getLast(), left);
    }
    return left;
  }

  private List<Finished> finished(Instant before, Finished after, int limit) {
    return session
        .sql(FINISHED)
        .instant(before)
        .number(after.updatedAtMillis)
        .number(after.number)
        .number(limit)
        .all(row -> new Finished(row.number(), row.number()));
  }

  private int finishedJob(Job job, int budget, Predicate<Job> leavesDeclarationMarker) {
    int deleted = history(job.number(), budget);
    if (deleted == budget) {
      return deleted;
    }
    writer.purgeJob(job, leavesDeclarationMarker.test(job));
    jobs++;
    return deleted + 1;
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

  private int oldExecutions(Instant before, int budget, JobStore.Sweep sweep) {
    Recorded after = Objects.requireNonNullElse(sweep.after(), START);
    List<Recorded> old =
        session
            .sql(OLD)
            .instant(after.at())
            .number(after.job())
            .instant(after.due())
            .instant(before)
            .number(budget)
            .all(row -> new Recorded(row.number(), row.instant(), row.instant()));
    int left = budget;
    for (Recorded it : old) {
      if (left > 0 && !sweep.keeps(it)) {
        left -= rows.attempts(it.job(), it.due(), left);
        left -= left == 0 ? 0 : rows.outcome(it.job(), it.due());
      }
    }
    return left;
  }

  private record Finished(long updatedAtMillis, long number) {}
}
