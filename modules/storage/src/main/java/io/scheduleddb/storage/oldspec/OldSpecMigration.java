package io.scheduleddb.storage.oldspec;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;

/// Moves specs from the old table, which has a column per field, into that of schema 16.
///
/// A large store takes minutes, so each page is its own transaction and an interrupted migration
/// resumes at the next start. Each page deletes the rows that it copied. The space of those rows is
/// reused, so the file barely grows, which matters when the store fills more than half of its disk.
public final class OldSpecMigration {
  private static final String PAGE =
      "SELECT number, id, fingerprint, trace, "
          + OldSpecColumns.NAMES
          + " FROM old_spec CROSS JOIN job USING (number) ORDER BY number LIMIT ?";
  private static final String INSERT =
      "INSERT INTO spec (number, trace, body, fingerprint, zone, queue, name, url)"
          + " VALUES (?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String REMOVE = "DELETE FROM old_spec WHERE number <= ?";

  private final Session session;
  private final int pageJobs;
  private final long pageLength;

  private int jobs;
  private long length;
  private long last;

  /// @param pageJobs the maximum number of jobs per transaction
  /// @param pageLength the total length of the moved specs, in characters, at which a transaction
  ///   ends
  OldSpecMigration(Session session, int pageJobs, long pageLength) {
    this.session = session;
    this.pageJobs = pageJobs;
    this.pageLength = pageLength;
  }

  /// Moves all remaining specs. The caller commits the last page.
  public static void run(Session session, MigrationProgress progress) {
    progress.step("job specs", Long.parseLong(session.ask("SELECT count(*) FROM old_spec")));
    new OldSpecMigration(session, 10_000, 8 << 20).moveAll(progress);
  }

  private void moveAll(MigrationProgress progress) {
    while (session.use(_ -> movePage())) {
      session.use(_ -> commit());
      progress.advance(jobs);
    }
    progress.advance(jobs);
  }

  private boolean commit() {
    session.commit();
    // Checkpoint here, because no other checkpoint runs until the store is open.
    session.checkpoint();
    return true;
  }

  /// Moves one page and returns whether more may remain.
  boolean movePage() {
    jobs = 0;
    length = 0;
    session.sql(PAGE).number(pageJobs).each(this::move);
    if (jobs > 0) {
      session.sql(REMOVE).number(last).run();
    }
    return jobs == pageJobs || length >= pageLength;
  }

  private boolean move(Row row) {
    last = row.number();
    JobId id = new JobId(row.text());
    String fingerprint = row.textOrNull();
    String trace = row.textOrNull();
    JobSpec spec = OldSpecColumns.read(row, id);
    session
        .sql(INSERT)
        .number(last)
        .text(trace)
        .bytes(JobSpecCodec.bytes(spec))
        .text(fingerprint)
        .text(spec.schedule().zone())
        .text(spec.placement().queue())
        .text(spec.name())
        .text(spec.target().url())
        .run();
    jobs++;
    length += spec.length();
    return length < pageLength;
  }
}
