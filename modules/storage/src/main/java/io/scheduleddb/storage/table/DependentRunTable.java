package io.scheduleddb.storage.table;

import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The runs of dependent jobs, and the signals that are on their way to them.
///
/// The condition `state < 2` must match that of the partial indexes, or SQLite won't use them.
public final class DependentRunTable {
  private static final String SELECT = CheckedTables.DEPENDENT_RUN.select();
  private static final String RUN = SELECT + "WHERE job = ? AND due = ?";
  private static final String OPEN =
      SELECT + "INDEXED BY dependent_run_open WHERE job = ? AND state < 2 ORDER BY due LIMIT ?";
  private static final String FIRST =
      SELECT
          + """
          INDEXED BY dependent_run_by_graph
          WHERE graph = ? AND due = ? AND state = ? AND state < 2 ORDER BY depth, job LIMIT 1\
          """;
  private static final String PUT = "INSERT OR REPLACE " + CheckedTables.DEPENDENT_RUN.into();
  private static final String REMOVE = "DELETE FROM dependent_run WHERE job = ? AND due = ?";

  private static final String SIGNALS = CheckedTables.OUTCOME_SIGNAL.select();
  private static final String SIGNAL_KEY = "WHERE graph = ? AND due = ? AND job = ?";
  private static final String SIGNAL = SIGNALS + SIGNAL_KEY;
  private static final String FIRST_SIGNAL = SIGNALS + "ORDER BY idx, graph, due, job LIMIT 1";
  private static final String FIRST_SIGNALS =
      SIGNALS + "WHERE " + FrontQuery.without("job") + " ORDER BY idx, graph, due, job LIMIT ?";
  private static final String ANY_SIGNAL =
      "SELECT 1 FROM outcome_signal WHERE graph = ? AND due = ? LIMIT 1";
  private static final String PUT_SIGNAL = "INSERT " + CheckedTables.OUTCOME_SIGNAL.into();
  private static final RowDeletion REMOVE_SIGNAL =
      new RowDeletion(CheckedTables.OUTCOME_SIGNAL, "0", SIGNAL_KEY);

  private final Session session;

  public DependentRunTable(Session session) {
    this.session = session;
  }

  public @Nullable DependentRun run(long job, Instant due) {
    return session.sql(RUN).number(job).instant(due).first(DependentRunTable::read);
  }

  public List<DependentRun> openRuns(long job, int limit) {
    return session.sql(OPEN).number(job).number(limit).all(DependentRunTable::read);
  }

  public @Nullable DependentRun firstRun(long graph, Instant due, DependentRun.State state) {
    return session
        .sql(FIRST)
        .number(graph)
        .instant(due)
        .number(EnumCodes.RUN_STATE.of(state))
        .first(DependentRunTable::read);
  }

  public void put(DependentRun run) {
    session
        .sql(PUT)
        .number(run.job())
        .instant(run.due())
        .number(EnumCodes.RUN_STATE.of(run.state()))
        .number(run.graph())
        .number(run.depth())
        .number(run.version())
        .instant(run.skippedAt())
        .number(run.tally().ended())
        .number(run.tally().completed())
        .number(run.tally().failed())
        .checksum(CheckedTables.DEPENDENT_RUN)
        .run();
  }

  public void remove(DependentRun run) {
    session.sql(REMOVE).number(run.job()).instant(run.due()).run();
  }

  public @Nullable OutcomeSignal firstSignal() {
    return session.sql(FIRST_SIGNAL).first(DependentRunTable::readSignal);
  }

  public List<OutcomeSignal> signals(Front front) {
    return FrontQuery.bind(session.sql(FIRST_SIGNALS), front).all(DependentRunTable::readSignal);
  }

  public @Nullable OutcomeSignal current(OutcomeSignal signal) {
    return withKey(SIGNAL, signal).first(DependentRunTable::readSignal);
  }

  public boolean hasSignals(long graph, Instant due) {
    return session.sql(ANY_SIGNAL).number(graph).instant(due).first(Row::number) != null;
  }

  public void put(OutcomeSignal signal) {
    remove(signal);
    OutcomeSignal.Ending ending = signal.ending();
    @Nullable Object[] row = {
      signal.graph(),
      signal.due().toEpochMilli(),
      signal.job(),
      signal.index(),
      signal.cursor(),
      ending == null ? null : (long) EnumCodes.OUTCOME.of(ending.outcome()),
      ending == null ? null : ending.result(),
      ending == null ? null : (long) EnumCodes.ORIGIN.of(ending.origin()),
      ending == null ? null : ending.abandoned() ? 1L : 0L
    };
    session.longValues().insert(PUT_SIGNAL, CheckedTables.OUTCOME_SIGNAL, row, LongValues.UNSHARED);
  }

  public void remove(OutcomeSignal signal) {
    REMOVE_SIGNAL.run(session, signal.graph(), signal.due().toEpochMilli(), signal.job());
  }

  private SqlStatement withKey(String sql, OutcomeSignal signal) {
    return session.sql(sql).number(signal.graph()).instant(signal.due()).number(signal.job());
  }

  private static DependentRun read(Row row) {
    return new DependentRun(
        row.verify(CheckedTables.DEPENDENT_RUN).number(),
        row.instant(),
        EnumCodes.RUN_STATE.word(row.code()),
        row.number(),
        row.code(),
        row.number(),
        row.instantOrNull(),
        new DependentRun.Tally(row.code(), row.code(), row.code()));
  }

  private static OutcomeSignal readSignal(Row row) {
    return new OutcomeSignal(
        row.verify(CheckedTables.OUTCOME_SIGNAL).number(),
        row.instant(),
        row.number(),
        row.number(),
        row.number(),
        readEnding(row));
  }

  private static OutcomeSignal.@Nullable Ending readEnding(Row row) {
    Long outcome = row.numberOrNull();
    return outcome == null
        ? null
        : new OutcomeSignal.Ending(
            EnumCodes.OUTCOME.word(outcome.intValue()),
            row.textOrNull(),
            EnumCodes.ORIGIN.word(row.code()),
            row.flag());
  }
}
