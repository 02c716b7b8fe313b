package io.scheduleddb.storage;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.storage.image.StagedImage;
import io.scheduleddb.storage.image.StoreImage;
import io.scheduleddb.storage.sqlite.PageUsage;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqliteStorageException;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.storage.table.DigestLayout;
import io.scheduleddb.storage.table.MetaTable;
import io.scheduleddb.storage.table.StatusCountTable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/// Turns a copy of the store into a backup, and reads backups. A backup has one row in the table
/// `backup_label`; in a node's own database, that table is empty. The row records where the backup
/// comes from. It also holds a digest, because SQLite's pages have no checksums: a [BackupHash], or
/// a [ContentHash] in the backups of releases up to 1.1.
public final class BackupFormat {
  private static final String DEFINITION =
      "SELECT sql FROM sqlite_schema WHERE name = 'backup_label'";
  private static final String ROOT_PAGE =
      "SELECT rootpage FROM sqlite_schema WHERE name = 'backup_label'";

  /// Distinguishes a [BackupHash] from a [ContentHash].
  private static final String HASH_PREFIX = "sha256:";

  private static final String FILL = "INSERT INTO backup_label VALUES (?, ?, ?, ?, ?, ?)";
  private static final String COLUMNS = "cluster, cluster_name, slot_gap, node, created_at";
  private static final String DIGEST = "SELECT coalesce(digest, '') FROM backup_label";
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

  private static BackupLabel readLabel(Row row) {
    return new BackupLabel(
        UUID.fromString(row.text()),
        row.text(),
        Duration.ofMillis(row.number()),
        row.text(),
        row.instant());
  }

  /// Turns a copy of the store into a backup, and verifies it. The hash is computed first, so that
  /// it can't include damage that occurred after the verification.
  static void label(StoreImage image, BackupLabel label) throws IOException {
    int number = image.query(BackupFormat::labelPageNumber);
    byte[] page = image.query(session -> labelPage(session, label));
    image.replace(number, page);
    BackupHash hash = new BackupHash(number, page.length);
    image.writeTo(hash);
    ByteBuffer.wrap(page)
        .put(page.length - BackupHash.LENGTH, hash.finish().getBytes(StandardCharsets.US_ASCII));
    image.replace(number, page);
    image.query(session -> {
      DatabaseFiles.requireSound(image.path(), session);
      return true;
    });
  }

  /// Writes a verified backup of `store` to a new file.
  public static void write(SqliteJobStore store, Path file, BackupLabel label) throws IOException {
    label(new StagedImage(file, store.copyTo(file)), label);
    DatabaseFiles.sync(file);
  }

  private static int labelPageNumber(Session session) {
    return Integer.parseInt(session.ask(ROOT_PAGE));
  }

  /// Returns the single page of a `backup_label` table that holds the label, with zeros for the
  /// hash. The table is built in an in-memory database, because the live database must not be
  /// changed.
  private static byte[] labelPage(Session content, BackupLabel label) {
    int pageSize = PageUsage.of(content).pageSize();
    try (Session memory = Session.writer(Path.of(":memory:"))) {
      byte[] pages =
          memory.use(_ -> {
            memory.run("PRAGMA page_size = " + pageSize);
            memory.run(content.ask(DEFINITION));
            fill(memory, label);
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
        .text(HASH_PREFIX + "0".repeat(BackupHash.LENGTH))
        .run();
  }

  /// Verifies a whole file without changing it, and returns its contents. Throws a
  /// [SqliteStorageException] if the file is not a backup, is incomplete or damaged, or comes from
  /// a newer version.
  public static Contents verify(Path file) {
    FileHeader.require(file);
    return DatabaseFiles.inside(file, session -> contents(file, session, true));
  }

  /// Like [#verify], for a backup that a node has just made. If the hash shows that these are the
  /// bytes that the node verified, the rows and indexes aren't verified again.
  public static Contents verifyDownload(Path file) {
    FileHeader.require(file);
    return DatabaseFiles.inside(file, session -> contents(file, session, false));
  }

  private static Contents contents(Path file, Session session, boolean alwaysVerifyRows) {
    new Schema(file, session).check();
    if (session.ask(HAS_LABEL).equals("0") || session.ask(LABEL).isEmpty()) {
      throw SqliteStorageException.unsuitable(
          file, "has no label: it is a node's own database or a snapshot, not a backup");
    }
    String digest = session.ask(DIGEST);
    if (alwaysVerifyRows || !digest.startsWith(HASH_PREFIX)) {
      DatabaseFiles.requireSound(file, session);
    }
    if (!matches(file, session, digest)) {
      throw SqliteStorageException.unsuitable(
          file, "is damaged: its content doesn't match its digest");
    }
    return new Contents(
        Objects.requireNonNull(session.sql(LABEL).first(BackupFormat::readLabel), "no label"),
        Objects.requireNonNull(MetaTable.position(session), "meta is empty"),
        Schema.version(session),
        StatusCountTable.totals(session));
  }

  private static boolean matches(Path file, Session session, String digest) {
    if (!digest.startsWith(HASH_PREFIX)) {
      return !DigestLayout.isDefined(Schema.version(session))
          || digest.equals(ContentHash.of(session, LABEL));
    }
    BackupHash hash = new BackupHash(labelPageNumber(session), PageUsage.of(session).pageSize());
    try {
      Files.copy(file, hash);
    } catch (IOException e) {
      throw SqliteStorageException.of("read", file, e);
    }
    return digest.equals(HASH_PREFIX + hash.finish());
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
