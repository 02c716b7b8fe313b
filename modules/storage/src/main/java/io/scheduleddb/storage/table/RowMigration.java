package io.scheduleddb.storage.table;

import static java.util.Objects.requireNonNull;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Moves the specs, tickets, leases and attempts of schema 30 to the row layouts of schema 32.
///
/// Each page of rows is one transaction, which also deletes the old rows. An interrupted migration
/// therefore resumes, and the new rows reuse the freed space. They are equal to the rows that the
/// writer would have stored, so it doesn't matter at which log position a replica migrates.
public final class RowMigration {
  private static final int PAGE_ROWS = 4_000;
  private static final long PAGE_BYTES = 4 << 20;
  private static final String HAS_LATER_ATTEMPT =
      "SELECT 1 FROM old_attempt WHERE job = ? AND due = ? AND number > ?";

  private final Session session;
  private final MigrationProgress progress;
  private final ExecutionRows executions;
  private final AttemptTable attempts;
  private long pageBytes;

  /// The session must be entered, and the database must have schema 31.
  public RowMigration(Session session, MigrationProgress progress) {
    this.session = session;
    this.progress = progress;
    executions = ExecutionRows.forWriter(session);
    attempts = new AttemptTable(session);
  }

  /// Moves the remaining rows. The specs are first, because they free the most space.
  public void run() {
    moveAll("job specs", CheckedTables.UNMOVED_SPEC, new SpecTable(session)::insertOld);
    moveAll("attempts", CheckedTables.UNMOVED_ATTEMPT, this::moveAttempt);
    moveAll(
        "queued executions",
        CheckedTables.OLD_TICKET,
        old ->
            change(
                old,
                row ->
                    row.with(ExecutionRow.TICKET, Arrays.copyOfRange(old, 2, old.length))
                        .with(ExecutionRow.LEVEL, 0L)));
    moveAll(
        "leases",
        CheckedTables.OLD_LEASE,
        old ->
            change(
                old,
                row ->
                    row.withLease(
                        LeaseCodec.read(row.job(), row.due(), (byte[]) requireNonNull(old[2])))));
    executions.forget();
  }

  private void moveAttempt(@Nullable Object[] old) {
    boolean isLast = session.sql(HAS_LATER_ATTEMPT).values(old, 0, 3).first(Row::number) == null;
    if (!isLast || !attempts.storeAsFinal(old)) {
      attempts.insert(old);
    }
  }

  private void change(@Nullable Object[] old, UnaryOperator<ExecutionRow> change) {
    executions.change(
        (Long) requireNonNull(old[0]), Instant.ofEpochMilli((Long) requireNonNull(old[1])), change);
  }

  /// Empties a table whose values begin with its key.
  private void moveAll(String step, CheckedTable old, Consumer<@Nullable Object[]> store) {
    progress.step(step, Long.parseLong(session.ask("SELECT count(*) FROM " + old.name())));
    int keyColumns = old.key().split(",", -1).length;
    String delete =
        "DELETE FROM %s WHERE (%s) <= (?%s)"
            .formatted(old.name(), old.key(), ", ?".repeat(keyColumns - 1));
    for (var page = firstPage(old); !page.isEmpty(); page = firstPage(old)) {
      page.forEach(store);
      if (session.sql(delete).values(page.getLast(), 0, keyColumns).run() != page.size()) {
        throw session.damaged("the rows of table " + old.name() + " are out of order");
      }
      session.commit();
      // No other checkpoint runs until the store is open.
      session.checkpoint();
      progress.advance(page.size());
    }
  }

  private List<@Nullable Object[]> firstPage(CheckedTable old) {
    List<@Nullable Object[]> page = new ArrayList<>();
    pageBytes = 0;
    session
        .sql(
            "SELECT %s FROM %s ORDER BY %s".formatted(old.wholeSelectList(), old.name(), old.key()))
        .each(row -> {
          page.add(row.verifiedRow(old));
          for (Object value : page.getLast()) {
            pageBytes +=
                value instanceof byte[] bytes
                    ? bytes.length
                    : value instanceof String text ? text.length() : 0;
          }
          return page.size() < PAGE_ROWS && pageBytes < PAGE_BYTES;
        });
    return page;
  }
}
