package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.CalendarStore.Change;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The store contract for calendars.
class CalendarStoreTest extends StoreContract {
  private void writeCalendars(Consumer<CalendarStore.Writer> work) {
    store.write(writer -> {
      work.accept(writer.calendars());
      return true;
    });
  }

  private static Calendar calendar(String name, long revision) {
    return new Calendar(
        name, StoreSamples.EXCLUSIONS, revision == 1 ? null : "d", revision, T0, at(revision));
  }

  private Job using(String... calendars) {
    return store.write(writer -> {
      Job job = StoreSamples.excluding(writer.nextNumber(NamespaceName.DEFAULT), calendars);
      writer.insert(job, null);
      return job;
    });
  }

  @Test
  void storesCalendarsByName() {
    writeCalendars(calendars -> {
      assertEquals(0, calendars.newest());
      calendars.put(calendar("b", 1));
      calendars.put(calendar("a", 2));
      calendars.put(calendar("b", 3));
      assertEquals(3, calendars.newest());
      assertTrue(calendars.has("a") && !calendars.has("c"));
    });
    CalendarStore.Reader reader = store.reader().calendars();
    assertEquals(calendar("b", 3), reader.calendar("b"));
    assertEquals(List.of(calendar("a", 2), calendar("b", 3)), reader.calendars("", 5));
    assertEquals(List.of(calendar("b", 3)), reader.calendars("a", 1));
    writeCalendars(calendars -> calendars.remove("b"));
    assertNull(reader.calendar("b"));
  }

  @Test
  void listsTheJobsThatUseACalendar() {
    Job first = using("a", "b");
    Job second = using("b");
    assertEquals(first, store.reader().job(first.number()));
    CalendarStore.Reader reader = store.reader().calendars();
    assertEquals(List.of(first.number(), second.number()), reader.users("b", 0, 5));
    assertEquals(List.of(second.number()), reader.users("b", first.number(), 5));
    assertEquals(List.of(first.number()), reader.users("b", 0, 1));
    JobSpec plain = StoreSamples.hourly(first.number()).spec();
    store.write(writer -> {
      writer.replace(first, first.replaced(plain, null, 1, T0), null);
      writer.delete(second);
      return true;
    });
    assertEquals(List.of(), reader.users("b", 0, 5));
    assertEquals(List.of(), reader.users("a", 0, 5));
  }

  @Test
  void storesPendingCalendarChanges() {
    CalendarStore.Reader reader = store.reader().calendars();
    assertEquals(List.of(), reader.changes("", 9));
    writeCalendars(calendars -> {
      calendars.saveReschedulingProgress(new Change("b", 7, 0));
      calendars.saveReschedulingProgress(new Change("a", 8, 0));
      calendars.saveReschedulingProgress(new Change("a", 8, 5));
      assertEquals(new Change("b", 7, 0), calendars.change("b"));
    });
    assertEquals(List.of(new Change("a", 8, 5)), reader.changes("", 1));
    assertEquals(List.of(new Change("b", 7, 0)), reader.changes("a", 9));
    writeCalendars(calendars -> calendars.finishRescheduling("a"));
    assertEquals(List.of(new Change("b", 7, 0)), reader.changes("", 9));
    writeCalendars(calendars -> calendars.remove("b"));
    assertEquals(List.of(), reader.changes("", 9));
  }

  @Test
  void keepsReschedulingMarksUntilTheirJobsAreDeleted() {
    Job first = using("a");
    Job second = using("a");
    writeCalendars(calendars -> {
      calendars.setNeedsRescheduling(second.number(), true);
      calendars.setNeedsRescheduling(first.number(), true);
      calendars.setNeedsRescheduling(first.number(), true);
    });
    CalendarStore.Reader reader = store.reader().calendars();
    assertEquals(List.of(first.number(), second.number()), reader.jobsToReschedule(5));
    assertEquals(List.of(first.number()), reader.jobsToReschedule(1));
    writeCalendars(calendars -> calendars.setNeedsRescheduling(first.number(), false));
    store.write(writer -> {
      writer.delete(second);
      return true;
    });
    assertFalse(reader.jobsToReschedule(5).contains(first.number()));
    assertEquals(List.of(), reader.jobsToReschedule(5));
  }
}
