package io.scheduleddb.storage.table;

import io.scheduleddb.api.log.WriteBudget;
import io.scheduleddb.api.store.StorageHold;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;

/// The write budget and the latest storage hold.
public record WriteBudgetTable(Session session) {
  private static final String LOAD = CheckedTables.WRITE_BUDGET.select();
  private static final String STORE = "INSERT OR REPLACE " + CheckedTables.WRITE_BUDGET.into();

  /// The table's only row.
  public record State(WriteBudget budget, StorageHold hold) {}

  public State load() {
    State state = session.sql(LOAD).first(WriteBudgetTable::read);
    return state == null ? new State(WriteBudget.UNLIMITED, StorageHold.NONE) : state;
  }

  private static State read(Row row) {
    var stage = EnumCodes.BUDGET_STAGE.word(row.verify(CheckedTables.WRITE_BUDGET).skip(1).code());
    return new State(
        new WriteBudget(stage, row.number(), row.number(), row.number()),
        new StorageHold(row.instantOrNull(), row.instantOrNull()));
  }

  public void store(WriteBudget budget, StorageHold hold) {
    session
        .sql(STORE)
        .number(1)
        .number(EnumCodes.BUDGET_STAGE.of(budget.stage()))
        .number(budget.startBytes())
        .number(budget.stepBytes())
        .number(budget.resumeBytes())
        .instant(hold.since())
        .instant(hold.until())
        .checksum(CheckedTables.WRITE_BUDGET)
        .run();
  }
}
