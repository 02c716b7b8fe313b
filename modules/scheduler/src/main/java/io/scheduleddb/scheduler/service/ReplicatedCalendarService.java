package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.service.CalendarService;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.EarlyRunRules;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Serves requests for calendars.
public record ReplicatedCalendarService(CommandClient commandClient) implements CalendarService {
  private static final int MAX_CHECKED_JOBS = 100;

  /// How many of a calendar's jobs are read to find those that are worth checking.
  private static final int MAX_READ_JOBS = 1_000;

  @Override
  public Reply.CalendarStored put(
      String name, Exclusions exclusions, @Nullable String description) {
    Exclusions read =
        new ExclusionsValidator("", ExclusionsValidator.MAX_PER_CALENDAR).read(exclusions);
    return commandClient.submit(new CalendarCommand.PutCalendar(name, read, description));
  }

  @Override
  public Calendar preview(
      String name, Exclusions exclusions, @Nullable String description, Instant now) {
    Exclusions read =
        new ExclusionsValidator("", ExclusionsValidator.MAX_PER_CALENDAR).read(exclusions);
    Calendar stored = commandClient.reader().calendars().calendar(name);
    return stored == null
        ? new Calendar(name, read, description, 1, now, now)
        : new Calendar(name, read, description, stored.revision() + 1, stored.createdAt(), now);
  }

  @Override
  public List<JobId> fullyExcludedJobs(Calendar calendar, Instant now) {
    JobStore.Reader reader = commandClient.reader();
    DueTimes times = timesWith(calendar);
    List<JobId> excluded = new ArrayList<>();
    try {
      for (long number : reader.calendars().users(calendar.name(), 0, MAX_CHECKED_JOBS)) {
        Job job = reader.job(number);
        if (job != null && hasTimesLeft(job, now) && times.next(job.spec(), now) == null) {
          excluded.add(job.id());
        }
      }
    } catch (ProblemException | ZoneRulesException _) {
      // The calendar may already be stored, so an impossible search must not fail the request.
    }
    return excluded;
  }

  @Override
  public List<JobId> jobsMovedIntoPast(String name, Exclusions exclusions, Instant now) {
    JobStore.Reader reader = commandClient.reader();
    List<Job> movable =
        reader.calendars().users(name, 0, MAX_READ_JOBS).stream()
            .map(reader::job)
            .filter(Objects::nonNull)
            .filter(job -> job.spec().exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY)
            .limit(MAX_CHECKED_JOBS)
            .map(Job::bare)
            .toList();
    if (movable.isEmpty()) {
      return List.of();
    }
    try {
      var rules = new EarlyRunRules(timesWith(preview(name, exclusions, null, now)), reader);
      return movable.stream()
          .filter(job -> rules.pastTime(job, job.spec(), now) != null)
          .map(Job::id)
          .toList();
    } catch (ProblemException | ZoneRulesException _) {
      return List.of(); // The request that stores the calendar reports any problem with it.
    }
  }

  /// Returns the due times as they are once `calendar` is stored.
  private DueTimes timesWith(Calendar calendar) {
    JobStore.Reader reader = commandClient.reader();
    return new DueTimes(
        new CalendarCache(
            () -> 0,
            name -> name.equals(calendar.name()) ? calendar : reader.calendars().calendar(name)));
  }

  /// Returns whether a job would run again without its exclusions, which may have just completed
  /// it.
  private static boolean hasTimesLeft(Job job, Instant now) {
    long max = job.spec().bounds().maxOccurrences();
    boolean isActive =
        job.nextDue() != null
            || (job.status() == JobStatus.COMPLETED && (max == 0 || job.executions() < max));
    return isActive && ScheduleCalculator.next(job.spec(), now) != null;
  }

  @Override
  public ImportedCalendar readFile(
      byte[] file, @Nullable Charset charset, @Nullable String zone, Instant now) {
    return ScheduleCalculator.calendar(file, charset, zone, now);
  }

  @Override
  public void delete(String name) {
    commandClient.submit(new CalendarCommand.DeleteCalendar(name));
  }

  @Override
  public Calendar calendar(String name, Consistency consistency) {
    commandClient.catchUp(consistency);
    Calendar calendar = commandClient.reader().calendars().calendar(name);
    if (calendar == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, CalendarTransitions.missing(name));
    }
    return calendar;
  }

  @Override
  public ResultPage<Calendar, String> calendars(String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    CalendarStore.Reader calendars = commandClient.reader().calendars();
    return PageBuilder.single(Calendar::name, calendars::calendar)
        .page(calendars.calendars(after, limit + 1, PageBuilder.FIRST_READ_BYTES), limit);
  }
}
