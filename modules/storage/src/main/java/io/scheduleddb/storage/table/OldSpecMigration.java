package io.scheduleddb.storage.table;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;

/// Moves the specs of an older database, which has a column for each field, into the table of now.
///
/// A large store takes minutes, so each page is a transaction of its own: a process that ends
/// halfway leaves the rest to the next one. A page takes away what it has copied. Its room is used
/// again, so that the file hardly grows: a store may fill more than half of its disk.
public final class OldSpecMigration {
  private static final String PAGE =
      "SELECT number, id, fingerprint, trace, "
          + OldSpecColumns.NAMES
          + " FROM old_spec CROSS JOIN job USING (number) ORDER BY number LIMIT ?";
  private static final String REMOVE = "DELETE FROM old_spec WHERE number <= ?";

  private final Session session;
  private final SpecTable specs;
  private final int pageJobs;
  private final long pageLength;

  private int jobs;
  private long length;
  private long last;

  /// @param pageJobs how many jobs a transaction moves at most
  /// @param pageLength after how many characters it takes no further one
  OldSpecMigration(Session session, int pageJobs, long pageLength) {
    this.session = session;
    this.specs = new SpecTable(session);
    this.pageJobs = pageJobs;
    this.pageLength = pageLength;
  }

  /// Moves all that are left. What the last page changes, the caller commits.
  public static void run(Session session) {
    new OldSpecMigration(session, 10_000, 8 << 20).moveAll();
  }

  private void moveAll() {
    while (session.use(_ -> movePage())) {
      session.use(_ -> commit());
    }
  }

  private boolean commit() {
    session.commit();
    // Nobody else does it before the store is open.
    session.moveLog();
    return true;
  }

  /// Whether there may be more.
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
    specs.migrate(last, fingerprint, trace, spec);
    jobs++;
    length += spec.length();
    return length < pageLength;
  }
}
