package io.scheduleddb.api.service;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for managing calendars. Blocks and reports errors like [JobService].
public interface CalendarService {

  /// Creates or replaces a calendar. The jobs that use it are rescheduled shortly afterward.
  ///
  /// @param exclusions individually valid exclusions, with rules as the user wrote them
  Reply.CalendarStored put(String name, Exclusions exclusions, @Nullable String description);

  /// Returns what [#put] would store at `now`, without storing it.
  Calendar preview(String name, Exclusions exclusions, @Nullable String description, Instant now);

  /// Returns jobs that use a calendar, and whose times it and their other exclusions all exclude.
  /// Only a bounded number of jobs is checked.
  ///
  /// @param calendar the result of [#put] or [#preview]
  List<JobId> fullyExcludedJobs(Calendar calendar, Instant now);

  /// Returns the jobs whose next run [#put] would move into the past. Only a bounded number of jobs
  /// is checked.
  List<JobId> jobsMovedIntoPast(String name, Exclusions exclusions, Instant now);

  /// Parses an iCalendar file on this node, without storing it.
  ///
  /// @param charset the encoding from `Content-Type`, if any
  /// @param zone the time zone for times without one; null to use the file's default
  /// @param now determines which DST transitions and events are still relevant
  /// @throws io.scheduleddb.api.ProblemException if the file is invalid; the message names the line
  ImportedCalendar readFile(
      byte[] file, @Nullable Charset charset, @Nullable String zone, Instant now);

  /// Deletes a calendar. Fails if any job uses it.
  void delete(String name);

  Calendar calendar(String name, Consistency consistency);

  /// Returns the calendars after `after`, ordered by name.
  ResultPage<Calendar, String> calendars(String after, int limit, Consistency consistency);
}
