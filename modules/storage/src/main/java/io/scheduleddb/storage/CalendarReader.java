package io.scheduleddb.storage;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.storage.table.CalendarTable;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Reads calendars through the reader pool.
record CalendarReader(SqliteJobStore store) implements CalendarStore.Reader {

  private <T extends @Nullable Object> T read(Function<CalendarTable, T> query) {
    return store.query(s -> query.apply(new CalendarTable(s)));
  }

  @Override
  public @Nullable Calendar calendar(String name) {
    return this.<@Nullable Calendar>read(table -> table.calendar(name));
  }

  @Override
  public List<Calendar> calendars(String after, int limit) {
    return read(table -> table.calendars(after, limit));
  }

  @Override
  public PartialPage<Calendar, String> calendars(String after, int limit, long maxBytes) {
    return read(table -> table.calendars(after, limit, maxBytes));
  }

  @Override
  public List<Long> users(String calendar, long after, int limit) {
    return read(table -> table.users(calendar, after, limit));
  }

  @Override
  public List<CalendarStore.Change> changes(String after, int limit) {
    return read(table -> table.changes(after, limit));
  }

  @Override
  public List<Long> jobsToReschedule(int limit) {
    return read(table -> table.jobsToReschedule(limit));
  }
}
