package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.dependency.PredecessorResult;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.NoteStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// The inputs of executions: the results of predecessors, and [ExecutionNote]s, which have no
/// outcome.
public final class ExecutionInputTable implements NoteStore.Writer {
  /// [StoredSize#ofInput] in SQL.
  static final String BYTES =
      StoredSize.INPUT + " + octet_length(name) + " + LongColumn.size("content");

  private static final CheckedTable TABLE = CheckedTables.EXECUTION_INPUT;

  private static final String SELECT = TABLE.select() + "WHERE job = ? AND due = ? AND ";
  private static final String ONE = SELECT + "name = ?";
  private static final String RESULTS = SELECT + "outcome IS NOT NULL ORDER BY name";
  private static final String RANGE = SELECT + "name > ? AND name < ? ORDER BY name LIMIT ?";
  private static final String RESUMABLE =
      "SELECT due FROM execution_input INDEXED BY execution_input_checkpoint"
          + " WHERE job = ? AND name = '!checkpoint' ORDER BY due";
  private static final String INSERT = "INSERT " + TABLE.into();
  private static final RowDeletion REMOVE =
      new RowDeletion(TABLE, BYTES, "WHERE job = ? AND due = ? AND name = ?");

  private static final RowDeletion PURGE =
      new RowDeletion(
          TABLE,
          BYTES,
          """
          WHERE job = ?1 AND (due, name) IN (
            SELECT due, name FROM execution_input
            WHERE job = ?1 AND due BETWEEN ?2 AND ?3 ORDER BY due, name LIMIT ?4)\
          """);
  private static final String PURGE_RUNS =
      """
      DELETE FROM dependent_run WHERE job = ?1 AND due IN (
        SELECT due FROM dependent_run WHERE job = ?1 AND due BETWEEN ?2 AND ?3 ORDER BY due LIMIT ?4)\
      """;
  private static final String ANY =
      "SELECT EXISTS (SELECT 1 FROM execution_input) OR EXISTS (SELECT 1 FROM dependent_run)";

  private final Session session;
  private final UsageTable usage;

  /// False only if there are neither inputs nor runs. Saves two statements per purged execution.
  private boolean mayHaveRows;

  public ExecutionInputTable(Session session, UsageTable usage) {
    this.session = session;
    this.usage = usage;
    mayHaveRows = Boolean.TRUE.equals(session.sql(ANY).first(Row::flag));
  }

  public static List<PredecessorResult> results(Session session, long job, Instant due) {
    return session.sql(RESULTS).number(job).instant(due).all(ExecutionInputTable::read);
  }

  public static @Nullable String note(
      Session session, long job, Instant due, ExecutionNote<?> note) {
    return session
        .sql(ONE)
        .number(job)
        .instant(due)
        .text(note.key())
        .first(ExecutionInputTable::readNote);
  }

  @Override
  public @Nullable String text(long job, Instant due, ExecutionNote<?> note) {
    return mayHaveRows ? note(session, job, due, note) : null;
  }

  public static SequencedMap<String, String> range(
      Session session, long job, Instant due, String after, String before, int limit) {
    SequencedMap<String, String> notes = new LinkedHashMap<>();
    session
        .sql(RANGE)
        .number(job)
        .instant(due)
        .text(after)
        .text(before)
        .number(limit)
        .all(row -> Map.entry(row.verify(TABLE).skip(2).text(), row.skip(1).text()))
        .forEach(note -> notes.put(note.getKey(), note.getValue()));
    return notes;
  }

  @Override
  public SequencedMap<String, String> range(
      long job, Instant due, String after, String before, int limit) {
    return range(session, job, due, after, before, limit);
  }

  @Override
  public List<Instant> resumable(long job) {
    return mayHaveRows ? session.sql(RESUMABLE).number(job).all(Row::instant) : List.of();
  }

  @Override
  public void putText(long job, Instant due, ExecutionNote<?> note, @Nullable String text) {
    if (text != null) {
      put(job, due, note.key(), null, text);
    } else if (mayHaveRows) {
      remove(job, due, note.key());
    }
  }

  public @Nullable PredecessorResult result(long job, Instant due, String name) {
    return session.sql(ONE).number(job).instant(due).text(name).first(ExecutionInputTable::read);
  }

  public void put(long job, Instant due, PredecessorResult result) {
    put(job, due, result.name(), result.outcome(), result.result());
  }

  private void put(
      long job, Instant due, String name, @Nullable Outcome outcome, @Nullable String content) {
    remove(job, due, name);
    mayHaveRows = true;
    @Nullable Object[] row = {
      job,
      due.toEpochMilli(),
      name,
      outcome == null ? null : (long) EnumCodes.OUTCOME.of(outcome),
      content
    };
    session.longValues().insert(INSERT, TABLE, row, SharedOutput.of(session, TABLE, row));
    usage.addHistory(job, 1, StoredSize.ofInput(name, content));
  }

  public void remove(long job, Instant due, String name) {
    subtract(job, REMOVE.run(session, job, due.toEpochMilli(), name));
  }

  /// Notes that a run was stored, which [#purge] must remove.
  public void runStored() {
    mayHaveRows = true;
  }

  /// Deletes up to `limit` runs and inputs of the executions in a range of epoch milliseconds. Runs
  /// go first, because they count inputs.
  int purge(long job, long from, long to, int limit) {
    if (!mayHaveRows) {
      return 0;
    }
    int runs = session.sql(PURGE_RUNS).number(job).number(from).number(to).number(limit).run();
    return runs + subtract(job, PURGE.run(session, job, from, to, (long) limit - runs));
  }

  private int subtract(long job, List<Long> sizes) {
    sizes.forEach(bytes -> usage.addHistory(job, -1, -bytes));
    return sizes.size();
  }

  private static PredecessorResult read(Row row) {
    String name = row.verify(TABLE).skip(2).text();
    return new PredecessorResult(name, EnumCodes.OUTCOME.word(row.code()), row.textOrNull());
  }

  private static String readNote(Row row) {
    return row.verify(TABLE).skip(4).text();
  }
}
