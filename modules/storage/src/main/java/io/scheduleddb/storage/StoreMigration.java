package io.scheduleddb.storage;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.oldspec.OldSpecMigration;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.IntegrityCheck;
import io.scheduleddb.storage.table.RowMigration;
import io.scheduleddb.storage.table.UsageMigration;

/// Brings a database to the current schema. Each step resumes after a crash.
record StoreMigration(Schema schema, Session session, MigrationProgress progress) {
  void run() {
    int version = Schema.version(session);
    if (version > 0 && version < Schema.CURRENT) {
      progress.track(
          version,
          Schema.CURRENT,
          () -> {
            addChecksums();
            verifyOldRows();
            migrateRows();
          });
    } else {
      addChecksums();
      migrateRows();
    }
  }

  /// Migrates only as far as damaged rows allow.
  void runForRepair() {
    addChecksums();
    if (!Schema.hasOldRows(session)) {
      migrateRows();
    }
  }

  private void addChecksums() {
    schema.migrate(_ -> OldSpecMigration.run(session, progress), UsageMigration::run);
    session.use(_ -> IntegrityCheck.backfill(session, progress));
  }

  /// A damaged row would stop the migration halfway, where the store can't be repaired.
  private void verifyOldRows() {
    if (Schema.hasOldRows(session)) {
      entered(() -> IntegrityCheck.verify(session));
    }
  }

  private void migrateRows() {
    entered(() -> schema.migrateRows(() -> new RowMigration(session, progress).run()));
  }

  private void entered(Runnable step) {
    session.enter();
    try {
      step.run();
    } finally {
      session.leave();
    }
  }
}
