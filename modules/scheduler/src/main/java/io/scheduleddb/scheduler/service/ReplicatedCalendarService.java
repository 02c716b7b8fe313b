package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import io.scheduleddb.api.service.CalendarService;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.statemachine.core.CalendarTransitions;
import java.nio.charset.Charset;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Serves requests for calendars.
public record ReplicatedCalendarService(CommandClient commandClient) implements CalendarService {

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
