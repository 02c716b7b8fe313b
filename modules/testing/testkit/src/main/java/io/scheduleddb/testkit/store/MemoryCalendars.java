package io.scheduleddb.testkit.store;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.CalendarStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The calendars of one transaction.
record MemoryCalendars(Tables tables, MemoryWriter writer) implements CalendarStore.Writer {

  /// Reads the committed state.
  record Committed(MemoryJobStore store) implements CalendarStore.Reader {
    @Override
    public @Nullable Calendar calendar(String name) {
      return store.committed(tables -> tables.calendars.get(name));
    }

    @Override
    public List<Calendar> calendars(String after, int limit) {
      return store.committed(
          tables -> tables.calendars.tailMap(after, false).values().stream().limit(limit).toList());
    }

    @Override
    public List<Long> users(String calendar, long after, int limit) {
      return store.committed(tables -> MemoryCalendars.users(tables, calendar, after, limit));
    }

    @Override
    public List<CalendarStore.Change> changes(String after, int limit) {
      return store.committed(
          tables -> tables.changes.tailMap(after, false).values().stream().limit(limit).toList());
    }

    @Override
    public List<Long> jobsToReschedule(int limit) {
      return store.committed(tables -> tables.behind.keySet().stream().limit(limit).toList());
    }
  }

  private static List<Long> users(Tables tables, String calendar, long after, int limit) {
    return tables.jobs.tailMap(after, false).values().stream()
        .filter(job -> job.spec().exclude().calendars().contains(calendar))
        .map(Job::number)
        .limit(limit)
        .toList();
  }

  @Override
  public @Nullable Calendar calendar(String name) {
    return tables.calendars.get(name);
  }

  @Override
  public boolean has(String name) {
    return tables.calendars.containsKey(name);
  }

  @Override
  public long newest() {
    return tables.calendars.values().stream().mapToLong(Calendar::revision).max().orElse(0);
  }

  @Override
  public void put(Calendar calendar) {
    writer.set(tables.calendars, calendar.name(), calendar);
  }

  @Override
  public void remove(String name) {
    Invariant.check(users(name, 0, 1).isEmpty(), "removal of a calendar in use", name);
    writer.set(tables.calendars, name, null);
    finishRescheduling(name);
  }

  @Override
  public List<Long> users(String calendar, long after, int limit) {
    return users(tables, calendar, after, limit);
  }

  @Override
  public CalendarStore.@Nullable Change change(String calendar) {
    return tables.changes.get(calendar);
  }

  @Override
  public void saveReschedulingProgress(CalendarStore.Change change) {
    writer.set(tables.changes, change.calendar(), change);
  }

  @Override
  public void finishRescheduling(String calendar) {
    writer.set(tables.changes, calendar, null);
  }

  @Override
  public boolean needsRescheduling(long job) {
    return tables.behind.containsKey(job);
  }

  @Override
  public void setNeedsRescheduling(long job, boolean behind) {
    if (behind != needsRescheduling(job)) {
      writer.set(tables.behind, job, behind ? true : null);
    }
  }
}
