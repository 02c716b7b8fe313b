package io.scheduleddb.api.store;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.schedule.Calendar;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The part of a [JobStore] that stores calendars, and tracks the jobs that may need rescheduling
/// after a calendar change. The store determines from each job's spec which calendars the job uses.
public interface CalendarStore {

  /// A calendar change that hasn't yet been applied to all jobs that use the calendar.
  ///
  /// @param revision the calendar's revision
  /// @param through the number of the last job that was rescheduled; 0 if none
  record Change(String calendar, long revision, long through) {}

  /// Read operations.
  interface Reader {
    @Nullable Calendar calendar(String name);

    /// Returns the calendars after `after`, ordered by name.
    List<Calendar> calendars(String after, int limit);

    /// Like [#calendars(String, int)], but loads only as many calendars as fit in `maxBytes` and
    /// returns the names of the rest. See [JobStore.Reader#jobs].
    default PartialPage<Calendar, String> calendars(String after, int limit, long maxBytes) {
      return PartialPage.complete(calendars(after, limit));
    }

    /// Returns the numbers of the jobs after `after` that use a calendar, in order.
    List<Long> users(String calendar, long after, int limit);

    /// Returns the pending changes of the calendars after `after`, ordered by name.
    List<Change> changes(String after, int limit);

    /// Returns the numbers of the existing jobs that are marked for rescheduling, in order.
    List<Long> jobsToReschedule(int limit);
  }

  /// Write operations.
  interface Writer {
    @Nullable Calendar calendar(String name);

    boolean has(String name);

    /// Returns the highest revision of any calendar, or 0 if there are none.
    long newest();

    /// Inserts or replaces a calendar.
    void put(Calendar calendar);

    /// Removes a calendar and its pending change.
    void remove(String name);

    /// See [Reader#users].
    List<Long> users(String calendar, long after, int limit);

    /// Returns the pending change of a calendar, or null.
    @Nullable Change change(String calendar);

    /// Stores the progress of a change, replacing the calendar's previous pending change.
    void saveReschedulingProgress(Change change);

    /// Records that all jobs of a calendar have been rescheduled.
    void finishRescheduling(String calendar);

    /// Returns whether a job is marked for rescheduling.
    boolean needsRescheduling(long job);

    /// Marks or unmarks a job for rescheduling. Deleting or replacing a job that uses calendars
    /// removes the mark.
    void setNeedsRescheduling(long job, boolean needsRescheduling);
  }
}
