package io.scheduleddb.storage.table;

import io.scheduleddb.api.store.JobStore.ZonedJob;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The version of the time zone data that is used to compute due times. It changes at most once per
/// leader, so it is cached.
public final class ZoneDataTable {
  private static final String LOAD = "SELECT version FROM zone_data";
  private static final String STORE = "UPDATE zone_data SET version = ?";
  private static final String OF_JOB = "SELECT zone_data FROM job WHERE number = ?";

  /// Selects the unfinished jobs that have a time zone other than UTC. Final statuses have codes of
  /// 10 and above.
  private static final String ZONED =
      "SELECT job.zone_data, "
          + JobTable.COLUMNS
          + " FROM job CROSS JOIN spec USING (number) WHERE number > ? AND number <= ?"
          + " AND status < 10 AND zone IS NOT NULL AND zone <> 'UTC' ORDER BY number LIMIT ?";

  private final Session session;
  private @Nullable String stored;
  private @Nullable String current;

  /// Loads the stored version. The session must be entered.
  public ZoneDataTable(Session session) {
    this.session = session;
    stored = session.sql(LOAD).first(Row::textOrNull);
    current = stored;
  }

  public static List<ZonedJob> zoned(Session session, long after, long last, int limit) {
    return session
        .sql(ZONED)
        .number(after)
        .number(last)
        .number(limit)
        .all(row -> {
          String data = row.textOrNull();
          return new ZonedJob(JobTable.read(row).bare(), data);
        });
  }

  public void use(String version) {
    if (!version.equals(current)) {
      session.sql(STORE).text(version).run();
      current = version;
    }
  }

  public @Nullable String current() {
    return current;
  }

  public @Nullable String of(long job) {
    return session.sql(OF_JOB).number(job).first(Row::textOrNull);
  }

  public void committed() {
    stored = current;
  }

  public void forget() {
    current = stored;
  }
}
