package io.scheduleddb.storage;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.storage.image.PageUsage;
import io.scheduleddb.storage.image.PinnedImage;
import io.scheduleddb.storage.image.StagedImage;
import io.scheduleddb.storage.image.StoreImage;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.storage.table.DigestLayout;
import io.scheduleddb.storage.table.MetaTable;
import io.scheduleddb.storage.table.StatusCountTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Turns a copy of the store into a backup, and reads backups. A backup has one row in the table
/// `backup_label`; in a node's own database, that table is empty. The row records where the backup
/// comes from. It also holds a digest of all content, because SQLite's pages have no checksums.
public final class BackupFormat {
  private static final String DEFINITION =
      "SELECT sql FROM sqlite_schema WHERE name = 'backup_label'";
  private static final String ROOT_PAGE =
      "SELECT rootpage FROM sqlite_schema WHERE name = 'backup_label'";

  /// Generates a `SELECT` statement that has the label's values as literals. That statement can run
  /// in a database without the label row, so that the label can be hashed together with that
  /// database's content.
  private static final String AS_LITERALS =
      """
      SELECT concat('SELECT ', concat_ws(', ',
        quote(cluster), quote(cluster_name), slot_gap, quote(node), created_at))
      FROM backup_label\
      """;

  private static final String FILL = "INSERT INTO backup_label VALUES (?, ?, ?, ?, ?, NULL)";
  private static final String SIGN = "UPDATE backup_label SET digest = ?";
  private static final String COLUMNS = "cluster, cluster_name, slot_gap, node, created_at";
  private static final String LOAD = "SELECT " + COLUMNS + ", digest FROM backup_label";
  private static final String LABEL = "SELECT " + COLUMNS + " FROM backup_label";
  private static final String HAS_LABEL =
      "SELECT count(*) FROM sqlite_schema WHERE name = 'backup_label'";

  private BackupFormat() {}

  /// The contents of a verified backup.
  ///
  /// @param position the last log entry that the backup includes
  /// @param schema the schema version, which this release supports
  /// @param jobs the number of jobs with each status
  public record Contents(
      BackupLabel label, LogPosition position, int schema, Map<JobStatus, Long> jobs) {
    public Contents {
      jobs = Map.copyOf(jobs);
    }
  }

  private record Found(BackupLabel label, String digest) {
    static Found read(Row row) {
      BackupLabel label =
          new BackupLabel(
              UUID.fromString(row.text()),
              row.text(),
              Duration.ofMillis(row.number()),
              row.text(),
              row.instant());
      return new Found(label, row.text());
    }
  }

  /// Turns a copy of the store into a backup, after verifying every page of the copy.
  static void label(StoreImage image, BackupLabel label) {
    switch (image) {
      case StagedImage staged -> label(staged.file(), label);
      case PinnedImage pinned -> {
        byte[] page = pinned.query(session -> labelPage(pinned.path(), session, label));
        pinned.replace(Integer.parseInt(pinned.query(session -> session.ask(ROOT_PAGE))), page);
      }
    }
  }

  private static void label(Path copy, BackupLabel label) {
    try (Session session = privateWriter(copy)) {
      session.use(_ -> {
        DatabaseFiles.requireSound(copy, session);
        fill(session, label);
        return session.sql(SIGN).text(ContentHash.of(session, LABEL)).run();
      });
    }
    DatabaseFiles.sync(copy);
  }

  /// Returns the single page of a `backup_label` table that holds the label and digest for
  /// `content`. The table is built in an in-memory database, because the live database must not be
  /// changed.
  private static byte[] labelPage(Path file, Session content, BackupLabel label) {
    DatabaseFiles.requireSound(file, content);
    int pageSize = PageUsage.of(content).pageSize();
    try (Session memory = Session.writer(Path.of(":memory:"))) {
      byte[] pages =
          memory.use(_ -> {
            memory.run("PRAGMA page_size = " + pageSize);
            memory.run(content.ask(DEFINITION));
            fill(memory, label);
            memory.sql(SIGN).text(ContentHash.of(content, memory.ask(AS_LITERALS))).run();
            return memory.serialize();
          });
      Invariant.check(pages.length == 2 * pageSize, "a label larger than a page", label);
      return Arrays.copyOfRange(pages, pageSize, pages.length);
    }
  }

  private static void fill(Session session, BackupLabel label) {
    session
        .sql(FILL)
        .text(label.cluster().toString())
        .text(label.clusterName())
        .number(label.slotGap().toMillis())
        .text(label.node())
        .instant(label.createdAt())
        .run();
  }

  /// Verifies a whole file without changing it, and returns its contents. Throws a
  /// [SqliteStorageException] if the file is not a backup, is incomplete or damaged, or comes from
  /// a newer version.
  public static Contents verify(Path file) {
    FileHeader.require(file);
    return DatabaseFiles.inside(file, session -> contents(file, session));
  }

  private static Contents contents(Path file, Session session) {
    new Schema(file, session).check();
    if (session.ask(HAS_LABEL).equals("0") || session.ask(LABEL).isEmpty()) {
      throw SqliteStorageException.unsuitable(
          file, "has no label: it is a node's own database or a snapshot, not a backup");
    }
    DatabaseFiles.requireSound(file, session);
    Found found = Objects.requireNonNull(session.sql(LOAD).first(Found::read), "no label");
    int schema = Schema.version(session);
    if (DigestLayout.isDefined(schema) && !found.digest.equals(ContentHash.of(session, LABEL))) {
      throw SqliteStorageException.unsuitable(
          file, "is damaged: its content doesn't match its digest");
    }
    return new Contents(
        found.label,
        Objects.requireNonNull(MetaTable.position(session), "meta is empty"),
        schema,
        StatusCountTable.totals(session));
  }

  /// Durably converts a verified backup into a node's own database, in place.
  public static void unlabel(Path file) {
    try (Session session = privateWriter(file)) {
      session.use(_ -> {
        session.run("DELETE FROM backup_label");
        return true;
      });
    }
    DatabaseFiles.sync(file);
    DatabaseFiles.sync(Objects.requireNonNull(file.toAbsolutePath().getParent()));
  }

  /// Opens a file that no other session uses. It needs no journal, because the file is discarded
  /// after a failure.
  private static Session privateWriter(Path file) {
    Session session = Session.writer(file);
    session.use(_ -> session.ask("PRAGMA journal_mode = OFF"));
    return session;
  }
}
