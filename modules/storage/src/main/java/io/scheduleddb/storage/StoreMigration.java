package io.scheduleddb.storage;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.oldspec.OldSpecMigration;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.IntegrityCheck;
import io.scheduleddb.storage.table.LongValueMigration;
import io.scheduleddb.storage.table.RowMigration;
import io.scheduleddb.storage.table.UsageMigration;

/// Brings a database to the current schema. Each step resumes after a crash.
record StoreMigration(Schema schema, Session session, MigrationProgress progress) {
  void run() {
    int version = Schema.version(session);
    int from = LongValueMigration.isPending(session) ? Schema.LAST_WITHOUT_LONG_VALUES : version;
    if (from > 0 && from < Schema.CURRENT) {
      progress.track(from, Schema.CURRENT, () -> runAll(this::moveRows));
    } else {
      runAll(() -> {});
    }
  }

  private void moveRows() {
    session.longValues().onAnySchema(new RowMigration(session, progress)::run);
  }

  private void runAll(Runnable rows) {
    addChecksums();
    session.enter();
    try {
      schema.migrateRows(rows);
      LongValueMigration.run(session, progress);
    } finally {
      session.leave();
    }
  }

  /// Runs the steps up to the schema of release 1.1, which a repair needs. A damaged row would stop
  /// the later ones.
  void addChecksums() {
    schema.migrate(_ -> OldSpecMigration.run(session, progress), UsageMigration::run);
    session.use(_ -> IntegrityCheck.backfill(session, progress));
  }
}
