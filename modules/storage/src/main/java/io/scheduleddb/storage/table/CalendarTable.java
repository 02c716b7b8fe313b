package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.CalendarStore.Change;
import io.scheduleddb.api.store.StoredSize;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Calendars, the jobs that use them, and the jobs that may still need rescheduling after a
/// calendar change.
public final class CalendarTable implements CalendarStore.Reader, CalendarStore.Writer {
  private static final String BY_NAME = CheckedTables.CALENDAR.select() + "WHERE name = ?";
  private static final String PAGE =
      CheckedTables.CALENDAR.select() + "WHERE name > ? ORDER BY name LIMIT ?";
  private static final String NAMES =
      "SELECT name FROM calendar WHERE name > ? ORDER BY name LIMIT ?";

  /// The [StoredSize] of a row, in SQL.
  static final String BYTES =
      StoredSize.RESOURCE
          + " + octet_length(name) + octet_length(exclusions)"
          + " + coalesce(octet_length(description), 0)";

  private static final String SIZE = "SELECT " + BYTES + " FROM calendar WHERE name = ?";
  private static final String HAS = "SELECT 1 FROM calendar WHERE name = ?";
  private static final String NEWEST =
      "SELECT revision FROM calendar ORDER BY revision DESC LIMIT 1";
  private static final String PUT = "INSERT OR REPLACE " + CheckedTables.CALENDAR.into();
  private static final String REMOVE = "DELETE FROM calendar WHERE name = ?";

  private static final String USE = "INSERT " + CheckedTables.JOB_CALENDAR.into();
  private static final String USE_NO_MORE =
      "DELETE FROM job_calendar WHERE calendar = ? AND job = ?";
  private static final String USERS =
      "SELECT job FROM job_calendar WHERE calendar = ? AND job > ? ORDER BY job LIMIT ?";

  private static final String CHANGE = "SELECT calendar, revision, through FROM calendar_change";
  private static final String CHANGES = CHANGE + " WHERE calendar > ? ORDER BY calendar LIMIT ?";
  private static final String CHANGE_OF = CHANGE + " WHERE calendar = ?";
  private static final String FOLLOW =
      "INSERT OR REPLACE INTO calendar_change (calendar, revision, through) VALUES (?, ?, ?)";
  private static final String FOLLOWED = "DELETE FROM calendar_change WHERE calendar = ?";

  /// Ignores the marks of deleted jobs, which no command can remove.
  private static final String ALL_BEHIND =
      """
      SELECT job FROM job_behind WHERE EXISTS (SELECT 1 FROM job WHERE number = job_behind.job)
      ORDER BY job LIMIT ?\
      """;

  private static final String IS_BEHIND = "SELECT 1 FROM job_behind WHERE job = ?";
  private static final String BEHIND = "INSERT OR IGNORE INTO job_behind (job) VALUES (?)";
  private static final String NOT_BEHIND = "DELETE FROM job_behind WHERE job = ?";

  private final Session session;

  public CalendarTable(Session session) {
    this.session = session;
  }

  @Override
  public @Nullable Calendar calendar(String name) {
    return session.sql(BY_NAME).text(name).first(CalendarTable::read);
  }

  @Override
  public List<Calendar> calendars(String after, int limit) {
    return calendars(after, limit, Long.MAX_VALUE).items();
  }

  @Override
  public PartialPage<Calendar, String> calendars(String after, int limit, long maxBytes) {
    List<Calendar> found = new ArrayList<>();
    AtomicLong room = new AtomicLong(maxBytes);
    session
        .sql(PAGE)
        .text(after)
        .number(limit)
        .each(row -> {
          Calendar calendar = read(row);
          found.add(calendar);
          return room.addAndGet(-calendar.exclusions().length()) > 0;
        });
    return room.get() > 0 || found.size() == limit
        ? PartialPage.complete(found)
        : new PartialPage<>(found, names(found.getLast().name(), limit - found.size()));
  }

  private List<String> names(String after, int limit) {
    return session.sql(NAMES).text(after).number(limit).all(Row::text);
  }

  private static Calendar read(Row row) {
    row.verify(CheckedTables.CALENDAR);
    return new Calendar(
        row.text(),
        Exclusions.parse(row.text()),
        row.textOrNull(),
        row.number(),
        row.instant(),
        row.instant());
  }

  @Override
  public boolean has(String name) {
    return session.sql(HAS).text(name).first(Row::number) != null;
  }

  @Override
  public long newest() {
    Long revision = session.sql(NEWEST).first(Row::number);
    return revision == null ? 0 : revision;
  }

  @Override
  public void put(Calendar calendar) {
    resize(calendar.name(), StoredSize.of(calendar));
    session
        .sql(PUT)
        .text(calendar.name())
        .text(calendar.exclusions().text())
        .text(calendar.description())
        .number(calendar.revision())
        .instant(calendar.createdAt())
        .instant(calendar.updatedAt())
        .checksum(CheckedTables.CALENDAR)
        .run();
  }

  @Override
  public void remove(String name) {
    Invariant.check(users(name, 0, 1).isEmpty(), "removal of a calendar in use", name);
    resize(name, 0);
    session.sql(REMOVE).text(name).run();
    finishRescheduling(name);
  }

  /// Records the calendars that a newly stored job uses.
  void add(Job job) {
    for (String name : job.spec().exclude().calendars()) {
      session.sql(USE).text(name).number(job.number()).checksum(CheckedTables.JOB_CALENDAR).run();
    }
  }

  /// Removes a job's calendar references when it is deleted or replaced.
  void remove(Job job) {
    List<String> names = job.spec().exclude().calendars();
    for (String name : names) {
      session.sql(USE_NO_MORE).text(name).number(job.number()).run();
    }
    if (!names.isEmpty()) {
      setNeedsRescheduling(job.number(), false);
    }
  }

  @Override
  public List<Long> users(String calendar, long after, int limit) {
    return session.sql(USERS).text(calendar).number(after).number(limit).all(Row::number);
  }

  @Override
  public List<Change> changes(String after, int limit) {
    return session.sql(CHANGES).text(after).number(limit).all(CalendarTable::readChange);
  }

  @Override
  public @Nullable Change change(String calendar) {
    return session.sql(CHANGE_OF).text(calendar).first(CalendarTable::readChange);
  }

  private static Change readChange(Row row) {
    return new Change(row.text(), row.number(), row.number());
  }

  @Override
  public void saveReschedulingProgress(Change change) {
    session
        .sql(FOLLOW)
        .text(change.calendar())
        .number(change.revision())
        .number(change.through())
        .run();
  }

  @Override
  public void finishRescheduling(String calendar) {
    session.sql(FOLLOWED).text(calendar).run();
  }

  @Override
  public List<Long> jobsToReschedule(int limit) {
    return session.sql(ALL_BEHIND).number(limit).all(Row::number);
  }

  @Override
  public boolean needsRescheduling(long job) {
    return session.sql(IS_BEHIND).number(job).first(Row::number) != null;
  }

  @Override
  public void setNeedsRescheduling(long job, boolean needsRescheduling) {
    session.sql(needsRescheduling ? BEHIND : NOT_BEHIND).number(job).run();
  }

  /// Updates the namespace's storage usage. Call this before a row is written, or with `bytes` set
  /// to 0 before it is removed.
  private void resize(String name, long bytes) {
    long before = Objects.requireNonNullElse(session.sql(SIZE).text(name).first(Row::number), 0L);
    UsageTable.resized(session, NamespaceName.of(name), Usage.Kind.CALENDARS, before, bytes);
  }
}
