package io.scheduleddb.web.binding;

import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import io.scheduleddb.api.service.CalendarService;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [CalendarService] for a key that is restricted to some jobs. Calendars are shared by all jobs
/// of a namespace, so the key can read them but not change them.
record BoundCalendarService(CalendarService all) implements CalendarService {
  @Override
  public Reply.CalendarStored put(
      String name, Exclusions exclusions, @Nullable String description) {
    throw BoundJobs.forbidden("it covers only some jobs, but calendars are shared by all jobs");
  }

  @Override
  public Calendar preview(
      String name, Exclusions exclusions, @Nullable String description, Instant now) {
    return all.preview(name, exclusions, description, now);
  }

  /// Returns nothing, because the jobs may belong to others.
  @Override
  public List<JobId> fullyExcludedJobs(Calendar calendar, Instant now) {
    return List.of();
  }

  /// Returns nothing, because the jobs may belong to others.
  @Override
  public List<JobId> jobsMovedIntoPast(String name, Exclusions exclusions, Instant now) {
    return List.of();
  }

  @Override
  public ImportedCalendar readFile(
      byte[] file, @Nullable Charset charset, @Nullable String zone, Instant now) {
    return all.readFile(file, charset, zone, now);
  }

  @Override
  public void delete(String name) {
    throw BoundJobs.forbidden("it covers only some jobs, but calendars are shared by all jobs");
  }

  @Override
  public Calendar calendar(String name, Consistency consistency) {
    return all.calendar(name, consistency);
  }

  @Override
  public ResultPage<Calendar, String> calendars(String after, int limit, Consistency consistency) {
    return all.calendars(after, limit, consistency);
  }
}
