package io.scheduleddb.storage;

import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;

/// Opens sessions on one database. `DESIGN.md` explains the SQLite settings.
final class SessionFactory {
  private final StorageOptions options;

  SessionFactory(StorageOptions options) {
    this.options = options;
  }

  /// Opens the writer session, after creating or migrating the database.
  Session writer(MigrationProgress progress) {
    return writer((schema, session) -> new StoreMigration(schema, session, progress).run());
  }

  /// Opens a writer session on a database that may be damaged.
  Session repairer() {
    return writer((schema, session) ->
        new StoreMigration(schema, session, new MigrationProgress()).addChecksums());
  }

  private Session writer(BiConsumer<Schema, Session> migration) {
    Path file = options.file().toAbsolutePath();
    try {
      Files.createDirectories(file.getParent());
    } catch (IOException e) {
      throw SqliteStorageException.of("make directory", file, e);
    }
    Session session = Session.writer(file);
    try {
      Schema schema = new Schema(file, session);
      schema.check();
      prepare(session);
      migration.accept(schema, session);
      return session;
    } catch (RuntimeException e) {
      session.close();
      throw e;
    }
  }

  private void prepare(Session session) {
    if (session.ask("PRAGMA page_count").equals("0")) {
      // Lets the file shrink in place. It can be set only before the first page is written.
      session.run("PRAGMA auto_vacuum = INCREMENTAL");
    }
    session.ask("PRAGMA journal_mode = WAL");
    // Overwrite deleted rows with zeros in the pages that have to be written anyway. Otherwise a
    // copy that is streamed from the database file would contain deleted data.
    session.ask("PRAGMA secure_delete = FAST");
    settings(session, options.writerCacheKib());
    // Checkpoints are explicit, because SQLite's automatic ones hide failed writes and syncs.
    session.ask("PRAGMA wal_autocheckpoint = 0");
    session.ask("PRAGMA journal_size_limit = " + options.walPages() * 4096L);
    session.useTransactions();
  }

  /// Opens a read-only session.
  Session reader() {
    Session session = copier();
    session.forbidChanges();
    return session;
  }

  /// Opens a session that doesn't change the database but may write to another file.
  Session copier() {
    Session session = Session.reader(options.file().toAbsolutePath());
    settings(session, options.readerCacheKib());
    session.useTransactions();
    return session;
  }

  private static void settings(Session session, int cacheKib) {
    session.run("PRAGMA cache_size = -" + cacheKib);
    session.run("PRAGMA synchronous = NORMAL");
    session.run("PRAGMA temp_store = MEMORY");
    session.run("PRAGMA foreign_keys = OFF");
    session.run("PRAGMA cell_size_check = ON");
    session.ask("PRAGMA mmap_size = 0");
  }
}
