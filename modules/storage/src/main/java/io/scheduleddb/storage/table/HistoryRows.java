package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.List;

/// Deletes outcomes and attempts. Every such deletion goes through this class, because it also
/// subtracts the rows from the storage usage of their namespace. Each method returns the number of
/// deleted rows.
public final class HistoryRows {
  /// [StoredSize#of(io.scheduleddb.api.delivery.Attempt)] in SQL.
  static final String ATTEMPT_BYTES =
      StoredSize.ATTEMPT
          + " + "
          + LongColumn.size("excerpt")
          + " + "
          + LongColumn.size("error_message");

  /// [StoredSize#ofOutcome] in SQL.
  static final String OUTCOME_BYTES = StoredSize.OUTCOME + " + " + LongColumn.size("reason");

  private static final RowDeletion JOB_OUTCOMES =
      new RowDeletion(
          CheckedTables.HISTORY,
          OUTCOME_BYTES,
          "WHERE job = ?1 AND due <= coalesce((SELECT due FROM ledger WHERE job = ?1 ORDER BY due LIMIT 1 OFFSET ?2 - 1), "
              + Long.MAX_VALUE
              + ")");
  private static final String ATTEMPTS =
      AttemptTable.select(
              "due, number, " + CheckedTables.ATTEMPT.references(ATTEMPT_BYTES),
              "job = ?1 AND due BETWEEN ?2 AND ?3")
          + " ORDER BY due, number LIMIT ?4";
  private static final RowDeletion OUTCOME =
      new RowDeletion(CheckedTables.HISTORY, OUTCOME_BYTES, "WHERE job = ? AND due = ?");

  private final Session session;
  private final UsageTable usage;
  private final PastSpecTable pastSpecs;
  private final ExecutionInputTable inputs;
  private final AttemptTable attempts;

  private record StoredAttempt(Instant due, int number, long bytes, List<Long> references) {}

  public HistoryRows(
      Session session,
      UsageTable usage,
      PastSpecTable pastSpecs,
      ExecutionInputTable inputs,
      AttemptTable attempts) {
    this.attempts = attempts;
    this.session = session;
    this.usage = usage;
    this.pastSpecs = pastSpecs;
    this.inputs = inputs;
  }

  /// Deletes the inputs and the oldest attempts of a job.
  public int attempts(long job, int limit) {
    int deleted = inputs.purge(job, Long.MIN_VALUE, Long.MAX_VALUE, limit);
    return deleted
        + deleteAttempts(job, attempts.earliestDue(job), Long.MAX_VALUE, limit - deleted);
  }

  /// Deletes the inputs and the first attempts of one execution, and the past specs that are no
  /// longer needed.
  public int attempts(long job, Instant due, int limit) {
    int deleted = inputs.purge(job, due.toEpochMilli(), due.toEpochMilli(), limit);
    deleted += deleteAttempts(job, due.toEpochMilli(), due.toEpochMilli(), limit - deleted);
    pastSpecs.removeUnused(job);
    return deleted;
  }

  /// Deletes the oldest outcomes of a job whose attempts have been deleted.
  public int outcomes(long job, int limit) {
    return limit == 0 ? 0 : subtract(job, JOB_OUTCOMES.run(session, job, (long) limit));
  }

  /// Deletes the outcome of one execution, but none of its attempts.
  public int outcome(long job, Instant due) {
    attempts.detachFinal(job, due);
    return subtract(job, OUTCOME.run(session, job, due.toEpochMilli()));
  }

  private int deleteAttempts(long job, long firstDue, long lastDue, int limit) {
    List<StoredAttempt> found =
        session
            .sql(ATTEMPTS)
            .number(job)
            .number(firstDue)
            .number(lastDue)
            .number(limit)
            .all(row ->
                new StoredAttempt(
                    row.instant(),
                    row.code(),
                    row.number(),
                    row.references(CheckedTables.ATTEMPT)));
    for (StoredAttempt each : found) {
      attempts.deleteFirst(job, each.due, each.number);
      session.longValues().release(each.references);
      usage.addHistory(job, -1, -each.bytes);
    }
    return found.size();
  }

  private int subtract(long job, List<Long> sizes) {
    sizes.forEach(bytes -> usage.addHistory(job, -1, -bytes));
    return sizes.size();
  }
}
