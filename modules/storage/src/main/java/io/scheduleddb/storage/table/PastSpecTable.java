package io.scheduleddb.storage.table;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.LongValues;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.RowDeletion;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The replaced specs of jobs. A row applies to the attempts whose fence is below `until_index` and
/// not below that of the job's previous row. `known_from` is 0 unless earlier rows were dropped to
/// stay within the limit; attempts with a lower fence used one of those.
public final class PastSpecTable implements PastSpecStore.Writer {
  /// The size of a row in a namespace's usage, in SQL.
  static final String BYTES = StoredSize.JOB + " + " + LongColumn.size("body");

  private static final String START = "INSERT OR IGNORE INTO past_spec_start VALUES (1, ?)";
  private static final String STARTED_AT = "SELECT idx FROM past_spec_start";
  private static final String INSERT = "INSERT OR IGNORE " + CheckedTables.PAST_SPEC.into();
  private static final String FIRST_AFTER =
      CheckedTables.PAST_SPEC.select()
          + " WHERE job = ? AND until_index > ? ORDER BY until_index LIMIT 1";
  private static final String LAST_BEFORE =
      CheckedTables.PAST_SPEC.select()
          + " WHERE job = ? AND until_index < ? ORDER BY until_index DESC LIMIT 1";
  private static final String KEYS =
      "SELECT until_index, replaced_at FROM past_spec WHERE job = ? ORDER BY until_index";
  private static final RowDeletion DELETE =
      new RowDeletion(CheckedTables.PAST_SPEC, BYTES, "WHERE job = ? AND until_index <= ?");
  private static final String ANY = "SELECT 1 FROM past_spec LIMIT 1";
  private static final String MAY_BE_USED =
      "SELECT count(*) > ?3 OR coalesce(max(fence) >= ?2, 0) FROM ("
          + AttemptTable.select("fence, due, number", "job = ?1 AND due >= ?4")
          + " ORDER BY due DESC, number DESC LIMIT ?3 + 1)";

  /// No attempt starts before its scheduled time, so only the job's oldest rows are examined.
  private static final String IS_NEEDED =
      "SELECT EXISTS ("
          + AttemptTable.select("1", "job = ?1 AND due BETWEEN ?4 AND ?2 AND fence < ?3")
          + ") OR EXISTS (SELECT 1 FROM slot_entry WHERE job = ?1 AND due <= ?2 AND at <> -1)";

  private final Session session;
  private final UsageTable usage;
  private final AttemptTable attempts;
  private boolean isStarted;

  /// False only if the table is empty. Saves a query for each purged execution.
  private boolean mayHaveRows;

  private record Key(long untilIndex, Instant replacedAt) {}

  private record PastSpec(Key key, long knownFrom, byte[] body) {}

  public PastSpecTable(Session session, UsageTable usage, AttemptTable attempts) {
    this.attempts = attempts;
    this.session = session;
    this.usage = usage;
    mayHaveRows = session.sql(ANY).first(Row::number) != null;
  }

  @Override
  public void startAt(long index) {
    if (!isStarted) {
      session.sql(START).number(index).run();
      isStarted = true;
    }
  }

  /// Discards what is cached about a transaction that failed.
  public void forget() {
    isStarted = false;
  }

  @Override
  public void keep(Job job, long index, Instant now, boolean inFlight) {
    long number = job.number();
    List<Key> keys = keys(number);
    long since = keys.isEmpty() ? 0 : keys.getLast().untilIndex;
    if (since == index || !(inFlight || mayBeUsed(number, since))) {
      return;
    }
    insert(number, new PastSpec(new Key(index, now), 0, JobSpecCodec.bytes(job.spec())));
    if (keys.size() >= PastSpecStore.MAX_PER_JOB) {
      long dropped = keys.getFirst().untilIndex;
      PastSpec oldest = Objects.requireNonNull(firstAfter(session, number, dropped));
      deleteThrough(number, oldest.key.untilIndex);
      insert(number, new PastSpec(oldest.key, dropped, oldest.body));
    }
  }

  @Override
  public PastSpecStore.@Nullable Replaced before(long job, long index) {
    PastSpec past =
        mayHaveRows
            ? session.sql(LAST_BEFORE).number(job).number(index).first(PastSpecTable::read)
            : null;
    return past == null
        ? null
        : new PastSpecStore.Replaced(
            JobSpecCodec.read(past.body), past.key.untilIndex, past.key.replacedAt);
  }

  private boolean mayBeUsed(long job, long since) {
    return Boolean.TRUE.equals(
        session
            .sql(MAY_BE_USED)
            .number(job)
            .number(since)
            .number(PastSpecStore.MAX_EXAMINED)
            .number(attempts.earliestDue(job))
            .first(Row::flag));
  }

  /// Removes the oldest specs of a job, up to the first that an attempt may have used.
  void removeUnused(long job) {
    for (Key key : keys(job)) {
      Instant latestDue = key.replacedAt.plus(PastSpecStore.CLOCK_MARGIN);
      SqlStatement isNeeded =
          session
              .sql(IS_NEEDED)
              .number(job)
              .instant(latestDue)
              .number(key.untilIndex)
              .number(attempts.earliestDue(job));
      if (Boolean.TRUE.equals(isNeeded.first(Row::flag))) {
        return;
      }
      deleteThrough(job, key.untilIndex);
    }
  }

  /// Removes all past specs of a job.
  public void removeAll(long job) {
    if (mayHaveRows) {
      deleteThrough(job, Long.MAX_VALUE);
    }
  }

  /// Implements [PastSpecStore.Reader#usedBy].
  public static PastSpecStore.@Nullable Used usedBy(Session session, long job, long fence) {
    Long start = session.sql(STARTED_AT).first(Row::number);
    boolean isTracked = start != null && fence >= start;
    PastSpec past = firstAfter(session, job, fence);
    if (past != null) {
      return new PastSpecStore.Used(
          JobSpecCodec.read(past.body), true, isTracked && fence >= past.knownFrom);
    }
    Job current = new JobTable(session).job(job);
    return current == null ? null : new PastSpecStore.Used(current.spec(), false, isTracked);
  }

  /// Returns the spec that an attempt used, or null if that is the job's current one.
  public static @Nullable JobSpec replacedAfter(Session session, long job, long fence) {
    PastSpec past = firstAfter(session, job, fence);
    return past == null ? null : JobSpecCodec.read(past.body);
  }

  private static @Nullable PastSpec firstAfter(Session session, long job, long index) {
    return session.sql(FIRST_AFTER).number(job).number(index).first(PastSpecTable::read);
  }

  private static PastSpec read(Row row) {
    return new PastSpec(
        readKey(row.verify(CheckedTables.PAST_SPEC).skip(1)), row.number(), row.bytes());
  }

  private List<Key> keys(long job) {
    return mayHaveRows ? session.sql(KEYS).number(job).all(PastSpecTable::readKey) : List.of();
  }

  private static Key readKey(Row row) {
    return new Key(row.number(), row.instant());
  }

  private void insert(long job, PastSpec spec) {
    mayHaveRows = true;
    @Nullable Object[] row = {
      job, spec.key.untilIndex, spec.key.replacedAt.toEpochMilli(), spec.knownFrom, spec.body
    };
    if (session.longValues().insert(INSERT, CheckedTables.PAST_SPEC, row, LongValues.UNSHARED)) {
      usage.addHistory(job, 1, StoredSize.JOB + (long) spec.body.length);
    }
  }

  private void deleteThrough(long job, long untilIndex) {
    DELETE.run(session, job, untilIndex).forEach(bytes -> usage.addHistory(job, -1, -bytes));
  }
}
