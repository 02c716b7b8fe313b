package io.scheduleddb.schedule.recurrence;

import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A valid recurrence rule (RFC 5545 §3.3.10), as parsed by [RecurrenceRuleParser].
///
/// @param interval the number of periods of `frequency` between repetitions
/// @param count the total number of occurrences; 0 if unspecified
/// @param until the end (inclusive); null if unspecified
/// @param weekStart `WKST`, the first day of the week
/// @param weekdays `BYDAY`, sorted
/// @param numbers the other `BY` parts that are present, each sorted
public record RecurrenceRule(
    Frequency frequency,
    int interval,
    int count,
    @Nullable Until until,
    DayOfWeek weekStart,
    List<Weekday> weekdays,
    Map<RulePart, List<Integer>> numbers) {

  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");

  /// The length of a period.
  public enum Frequency {
    SECONDLY,
    MINUTELY,
    HOURLY,
    DAILY,
    WEEKLY,
    MONTHLY,
    YEARLY;

    /// Returns whether the period is shorter than a day.
    public boolean isOfClock() {
      return this == SECONDLY || this == MINUTELY || this == HOURLY;
    }
  }

  /// The end of a rule.
  ///
  /// @param time the last possible time
  /// @param utc whether `time` is in UTC rather than the rule's time zone
  public record Until(LocalDateTime time, boolean utc) {}

  /// An element of `BYDAY`.
  ///
  /// @param number the ordinal within the month or year, counted from the end if negative; 0 for
  ///   every such weekday
  public record Weekday(DayOfWeek day, int number) {
    @Override
    public String toString() {
      return (number == 0 ? "" : number) + day.name().substring(0, 2);
    }
  }

  public RecurrenceRule {
    weekdays = List.copyOf(weekdays);
    numbers = Map.copyOf(numbers);
  }

  boolean has(RulePart part) {
    return numbers.containsKey(part);
  }

  /// Returns the sorted values of a part.
  public List<Integer> of(RulePart part) {
    return numbers.getOrDefault(part, List.of());
  }

  /// Returns the rule in canonical form: parts and values are sorted, and defaults are omitted.
  public String text() {
    StringJoiner text = new StringJoiner(";");
    text.add("FREQ=" + frequency);
    if (interval != 1) {
      text.add("INTERVAL=" + interval);
    }
    if (count != 0) {
      text.add("COUNT=" + count);
    }
    if (until != null) {
      text.add("UNTIL=" + TIME.format(until.time()) + (until.utc() ? "Z" : ""));
    }
    for (RulePart part : RulePart.values()) {
      if (part == RulePart.BYHOUR && !weekdays.isEmpty()) {
        text.add("BYDAY=" + joined(weekdays));
      }
      if (has(part)) {
        text.add(part + "=" + joined(of(part)));
      }
    }
    if (weekStart != DayOfWeek.MONDAY) {
      text.add("WKST=" + weekStart.name().substring(0, 2));
    }
    return text.toString();
  }

  private static String joined(List<?> values) {
    return values.stream().map(Object::toString).collect(Collectors.joining(","));
  }
}
