package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ZoneParser;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.ImportedCalendar;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An iCalendar file (RFC 5545) whose events are read as exclusions.
public final class CalendarFile implements ImportedCalendar {
  private final List<CalendarComponent> calendars;
  private final ExclusionCollector excluded;
  private @Nullable EventZone fileZone;

  private CalendarFile(List<CalendarComponent> calendars, Instant now) {
    this.calendars = calendars;
    this.excluded = new ExclusionCollector(now);
  }

  /// Parses a file; see [io.scheduleddb.api.service.CalendarService#readFile].
  public static CalendarFile read(
      byte[] file, @Nullable Charset charset, @Nullable String zone, Instant now) {
    EventZone requested = zone == null ? null : requested(zone);
    CalendarFile read =
        new CalendarFile(
            CalendarComponent.calendars(ContentLine.all(UnfoldedLines.lines(file, charset))), now);
    read.exclude(requested, now, new RuleInstances());
    return read;
  }

  private static EventZone requested(String zone) {
    ZoneId found = ZoneNames.iana(zone);
    if (found == null && !zone.equals(Exclusions.JOB_ZONE)) {
      throw new ProblemException(Problem.field("?time_zone", ZoneParser.rejectionReason(zone)));
    }
    return found == null ? EventZone.JOB : EventZone.of(found);
  }

  private void exclude(@Nullable EventZone requested, Instant now, RuleInstances instances) {
    Map<Object, List<CalendarEvent>> byId = new LinkedHashMap<>();
    for (CalendarComponent calendar : calendars) {
      CalendarZones zones = new CalendarZones(calendar, requested, now, instances);
      ContentLine method = calendar.one("METHOD");
      boolean cancelled = method != null && method.is("METHOD", "CANCEL");
      for (CalendarComponent part : calendar.parts("VEVENT")) {
        CalendarEvent event = CalendarEvent.read(part, zones, cancelled);
        Object id = event.uid() == null ? part.begin() : event.uid();
        byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(event);
      }
      fileZone = fileZone == null ? zones.clock() : fileZone;
      requireGregorian(calendar);
    }
    if (byId.isEmpty()) {
      rejectOtherComponents();
    }
    EventSeries series = new EventSeries(excluded, instances);
    byId.values().forEach(series::exclude);
  }

  private static void requireGregorian(CalendarComponent calendar) {
    ContentLine scale = calendar.one("CALSCALE");
    if (scale != null && !scale.is("CALSCALE", "GREGORIAN")) {
      throw scale.refused("is not supported; the calendar scale must be GREGORIAN");
    }
  }

  /// A calendar without events is valid and excludes nothing, but a file with only tasks or other
  /// components is probably a mistake.
  private void rejectOtherComponents() {
    for (CalendarComponent calendar : calendars) {
      for (CalendarComponent part : calendar.parts()) {
        if (!part.name().equals("VTIMEZONE")) {
          throw part.begin()
              .refused("is not an event, and the file has no VEVENT; only events exclude times");
        }
      }
    }
  }

  @Override
  public @Nullable String name() {
    for (String property : List.of("X-WR-CALNAME", "NAME")) {
      for (CalendarComponent calendar : calendars) {
        List<ContentLine> names = calendar.all(property);
        if (!names.isEmpty() && !names.getFirst().value().isEmpty()) {
          return names.getFirst().text();
        }
      }
    }
    return null;
  }

  @Override
  public Exclusions exclusions() {
    return excluded.all(fileZone);
  }

  @Override
  public ProblemException withLineNumber(ProblemException refusal) {
    return excluded.withLineNumber(refusal);
  }
}
