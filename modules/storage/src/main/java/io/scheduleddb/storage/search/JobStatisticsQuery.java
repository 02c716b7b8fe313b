package io.scheduleddb.storage.search;

import io.scheduleddb.api.step.Passes;
import io.scheduleddb.api.store.ExecutionSeries;
import io.scheduleddb.api.store.ExecutionTotals;
import io.scheduleddb.api.store.StatisticsStore;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.AttemptTable;
import io.scheduleddb.storage.table.EnumCodes;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;

/// Computes the statistics of one job from its history.
public final class JobStatisticsQuery {
  private static final String OUTCOMES =
      "SELECT recorded_at, outcome FROM ledger WHERE job = ? ORDER BY due DESC LIMIT ?";
  private static final String ATTEMPTS =
      AttemptTable.select(
              "ended_at, ended_at - started_at, lateness_ms, error_type IS NOT NULL, due, number",
              "job = ?1 AND due > coalesce((SELECT due FROM ledger WHERE job = ?1"
                  + " ORDER BY due DESC LIMIT 1 OFFSET ?2), "
                  + Long.MIN_VALUE
                  + ")")
          + " ORDER BY due DESC, number DESC LIMIT ?2";

  private static final String PASSES =
      "SELECT "
          + LongColumn.text("content")
          + """
           FROM execution_input WHERE job = ?1 AND name = ?3 AND due IN (
            SELECT due FROM (SELECT due FROM ledger WHERE job = ?1 ORDER BY due DESC LIMIT ?2)
            UNION ALL SELECT due FROM slot_entry INDEXED BY slot_entry_by_occurrence WHERE job = ?1)\
          """;

  private final Session session;
  private final long job;
  private final ExecutionSeries series;

  public JobStatisticsQuery(Session session, long job, ExecutionSeries series) {
    this.session = session;
    this.job = job;
    this.series = series;
  }

  /// Implements [StatisticsStore.Reader#addJob].
  public boolean run() {
    boolean allOutcomes =
        add(OUTCOMES, (period, row) -> period.add(EnumCodes.OUTCOME.word(row.code())));
    boolean allAttempts =
        add(ATTEMPTS, (period, row) -> period.addCall(row.millis(), row.millis(), row.flag()));
    boolean allPasses =
        !session
            .sql(PASSES)
            .number(job)
            .number(StatisticsStore.MAX_ROWS_PER_JOB)
            .text(Passes.NOTE.key())
            .all(row -> series.add(Passes.decode(row.text())))
            .contains(false);
    return allOutcomes && allAttempts && allPasses;
  }

  /// Counts rows whose first column is their time. Older rows are read too, because a redelivery
  /// gives an old execution a recent time.
  private boolean add(String query, BiConsumer<ExecutionTotals, Row> count) {
    List<Instant> times =
        session
            .sql(query)
            .number(job)
            .number(StatisticsStore.MAX_ROWS_PER_JOB)
            .all(row -> {
              Instant at = row.instant();
              series.update(at, period -> count.accept(period, row));
              return at;
            });
    return times.size() < StatisticsStore.MAX_ROWS_PER_JOB
        || times.getLast().isBefore(series.from());
  }
}
