package io.scheduleddb.schedule.icalendar;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// The content between a `BEGIN` line and its `END`.
///
/// @param name the component type, in uppercase
/// @param lines the component's own properties
/// @param parts the nested components
record CalendarComponent(
    String name, ContentLine begin, List<ContentLine> lines, List<CalendarComponent> parts) {

  private static CalendarComponent of(ContentLine begin) {
    return new CalendarComponent(
        begin.value().toUpperCase(Locale.ROOT), begin, new ArrayList<>(), new ArrayList<>());
  }

  /// Parses the top-level `VCALENDAR` components of a file.
  static List<CalendarComponent> calendars(List<ContentLine> lines) {
    if (lines.isEmpty() || !lines.getFirst().is("BEGIN", "VCALENDAR")) {
      int number = lines.isEmpty() ? 1 : lines.getFirst().number();
      throw ContentLine.refused(number, "is not BEGIN:VCALENDAR");
    }
    List<CalendarComponent> calendars = new ArrayList<>();
    Deque<CalendarComponent> open = new ArrayDeque<>();
    for (ContentLine line : lines) {
      CalendarComponent inner = open.peek();
      if (line.name().equals("BEGIN")) {
        CalendarComponent begun = of(line);
        (inner == null ? calendars : inner.parts).add(begun);
        open.push(begun);
      } else if (inner == null) {
        throw line.refused("is outside the calendar");
      } else if (!line.name().equals("END")) {
        inner.lines.add(line);
      } else if (line.value().equalsIgnoreCase(inner.name)) {
        open.pop();
      } else {
        throw line.refused(
            "doesn't match BEGIN:" + inner.name + " on line " + inner.begin.number());
      }
    }
    if (!open.isEmpty()) {
      throw lines.getLast().refused("is the last line, but " + open.peek().name + " has no END");
    }
    return calendars;
  }

  /// Returns the nested components of the given type.
  List<CalendarComponent> parts(String kind) {
    return parts.stream().filter(part -> part.name.equals(kind)).toList();
  }

  /// Returns the lines of a property.
  List<ContentLine> all(String property) {
    return lines.stream().filter(line -> line.name().equals(property)).toList();
  }

  /// Returns the line of a single-valued property, or null if it is absent. Identical duplicates
  /// are tolerated.
  @Nullable ContentLine one(String property) {
    List<ContentLine> all = all(property);
    for (ContentLine other : all) {
      boolean same =
          other.value().equals(all.getFirst().value())
              && other.parameters().equals(all.getFirst().parameters());
      if (!same) {
        throw other.refused("is the second " + property + " in its " + name);
      }
    }
    return all.isEmpty() ? null : all.getFirst();
  }
}
