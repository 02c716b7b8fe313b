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
      progress.track(version, Schema.CURRENT, this::runAll);
    } else {
      runAll();
    }
  }

  private void runAll() {
    addChecksums();
    session.enter();
    try {
      schema.migrateRows(() -> new RowMigration(session, progress).run());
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
