package io.scheduleddb.schedule.icalendar;

import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Resolves the time zones of a `VCALENDAR`.
final class CalendarZones {
  private final CalendarComponent calendar;
  private final @Nullable ContentLine line;
  private final @Nullable EventZone requested;
  private final Instant now;
  private final RuleInstances instances;
  private final Map<String, EventZone> known = new HashMap<>();

  /// @param requested the zone for times that specify none; null to use the file's default zone
  CalendarZones(
      CalendarComponent calendar,
      @Nullable EventZone requested,
      Instant now,
      RuleInstances instances) {
    this.calendar = calendar;
    this.line = line(calendar);
    this.requested = requested;
    this.now = now;
    this.instances = instances;
  }

  /// Returns the calendar's default zone, or null if none is specified.
  private @Nullable EventZone defaultZone() {
    return requested != null || line == null ? requested : place(line, line.value());
  }

  /// Returns the default zone if it can be resolved by name alone, otherwise null.
  @Nullable EventZone clock() {
    ZoneId named = line == null ? null : ZoneNames.iana(line.value());
    return requested != null || named == null ? requested : EventZone.of(named);
  }

  private static @Nullable ContentLine line(CalendarComponent calendar) {
    ContentLine line = calendar.one("X-WR-TIMEZONE");
    line = line == null ? calendar.one("TIMEZONE-ID") : line;
    return line == null || line.value().isEmpty() ? null : line;
  }

  /// Parses one date or time value of a line.
  EventTime moment(ContentLine line, String value) {
    IcalendarTimeParser read = IcalendarTimeParser.read(value);
    if (read == null) {
      throw line.refused("must be a date or time such as 20261225 or 20261225T080000Z");
    }
    boolean day = "DATE".equalsIgnoreCase(line.parameters().get("VALUE"));
    if (day && !read.time().toLocalTime().equals(LocalTime.MIDNIGHT)) {
      throw line.refused("has VALUE=DATE but includes a time; expected a date such as 20261225");
    }
    boolean date = read.date() || day;
    String name = line.parameters().get("TZID");
    EventZone place;
    if (read.offset() != null && !date) {
      place = EventZone.of(read.offset());
    } else {
      place = name == null || name.isEmpty() ? defaultZone() : place(line, name);
    }
    return new EventTime(line, read.time(), date, date ? dateZone(place) : local(place));
  }

  private static EventZone local(@Nullable EventZone place) {
    return place == null ? EventZone.JOB : place;
  }

  /// Returns the zone for a date. UTC is treated as no zone, because worldwide holiday feeds
  /// specify UTC for dates that apply in every time zone.
  private EventZone dateZone(@Nullable EventZone place) {
    return EventZone.UTC.equals(place) ? local(requested) : local(place);
  }

  /// Returns the zone that `line` refers to by `name`.
  private EventZone place(ContentLine line, String name) {
    EventZone found = known.get(name);
    if (found == null) {
      found = find(line, name);
      known.put(name, found);
    }
    return found;
  }

  /// Resolves a zone name. An IANA name takes precedence over the file's definition, which is often
  /// truncated. For any other name, the file's definition is used if there is one, and otherwise
  /// the Windows zone of that name.
  private EventZone find(ContentLine line, String name) {
    ZoneId iana = ZoneNames.iana(name);
    if (iana != null) {
      return EventZone.of(iana);
    }
    ZoneId windows = ZoneNames.windows(name);
    for (CalendarComponent zone : calendar.parts("VTIMEZONE")) {
      ContentLine id = zone.one("TZID");
      if (id != null && id.text().replace("\"", "").equalsIgnoreCase(name)) {
        ZoneId location = location(zone);
        EventZone defined =
            location == null
                ? CustomTimeZone.read(zone, windows, now, instances)
                : EventZone.of(location);
        if (defined != null) {
          return defined;
        }
      }
    }
    if (windows == null) {
      throw line.refused(
          "names the time zone \"%s\", which the file doesn't define; expected an IANA"
                  .formatted(name)
              + " name such as Europe/Berlin, or a Windows name");
    }
    return EventZone.of(windows);
  }

  private static @Nullable ZoneId location(CalendarComponent zone) {
    List<ContentLine> lines = zone.all("X-LIC-LOCATION");
    return lines.isEmpty() ? null : ZoneNames.iana(lines.getFirst().value());
  }
}
