package io.scheduleddb.api.store;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.schedule.Calendar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of [JobStore] that keeps calendars, and which jobs may not stand yet where their
/// calendars have them. Which jobs use a calendar follows from their specs.
public interface CalendarStore {

  /// A change of a calendar that its jobs are still to follow.
  ///
  /// @param revision of the calendar
  /// @param through the number of the last job that follows it; 0: none
  record Change(String calendar, long revision, long through) {}

  /// The reading side.
  interface Reader {
    @Nullable Calendar calendar(String name);

    /// In the order of their names, those behind `after`.
    List<Calendar> calendars(String after, int limit);

    /// The same; read are as many as have room in `maxBytes`, as in [JobStore.Reader#jobs]. Of the
    /// others there are the names.
    default PartialPage<Calendar, String> calendars(String after, int limit, long maxBytes) {
      return PartialPage.whole(calendars(after, limit));
    }

    /// The numbers of the jobs that use a calendar, in order, those behind `after`.
    List<Long> users(String calendar, long after, int limit);

    /// Returns the pending changes of the calendars after `after`, ordered by name.
    List<Change> changes(String after, int limit);

    /// The numbers of single jobs that may not stand where their calendars have them, in order.
    List<Long> behind(int limit);
  }

  /// The writing side.
  interface Writer {
    @Nullable Calendar calendar(String name);

    boolean has(String name);

    /// The highest revision of all calendars; 0 when there is none.
    long newest();

    /// Stores a calendar in place of the one that has its name.
    void put(Calendar calendar);

    /// Removes a calendar, and its change.
    void remove(String name);

    /// As [Reader#users].
    List<Long> users(String calendar, long after, int limit);

    /// What jobs are still to follow of this calendar; null: nothing.
    @Nullable Change change(String calendar);

    /// Notes how far a change is followed, in place of what was noted of its calendar.
    void follow(Change change);

    /// All jobs follow a calendar.
    void followed(String calendar);

    /// Notes of a job whether it may not stand where its calendars have it. A job that is deleted
    /// is forgotten.
    void behind(long job, boolean behind);
  }
}
