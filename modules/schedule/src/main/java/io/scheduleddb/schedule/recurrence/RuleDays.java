package io.scheduleddb.schedule.recurrence;

import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Frequency;
import io.scheduleddb.schedule.recurrence.RecurrenceRule.Weekday;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The days that match all day parts of a recurrence rule, such as `BYDAY` and `BYMONTHDAY`. RFC
/// 5545 says that, depending on the frequency, a part either expands or limits the set of days.
/// This class treats every part as a filter. Within one period, that gives the same result,
/// provided that the values that the rule omits are taken from its start.
///
/// `BYWEEKNO` uses the week number in the week-based year, so December 29 can be in week 1.
final class RuleDays {
  private static final int LONGEST_MONTH = 31;
  private static final int LONGEST_YEAR = 366;
  private static final int MAX_WEEKS = 53;

  private final int months;
  private final Numbering monthDays;
  private final Numbering yearDays;
  private final Numbering weeks;
  private final DayOfWeek weekStart;
  private final int weekdays;
  private final Numbering[] numbered;
  private final boolean numberedInMonth;

  RuleDays(RecurrenceRule rule, LocalDate start) {
    boolean ofMonths =
        rule.frequency() == Frequency.YEARLY || rule.frequency() == Frequency.MONTHLY;
    boolean inMonth = rule.has(RulePart.BYMONTHDAY) || rule.has(RulePart.BYYEARDAY);
    boolean ofWeeks = rule.frequency() == Frequency.WEEKLY || rule.has(RulePart.BYWEEKNO);
    boolean noDayPart = rule.weekdays().isEmpty() && !inMonth;
    boolean sameDate = noDayPart && ofMonths && !ofWeeks;
    boolean sameMonth =
        sameDate && rule.frequency() == Frequency.YEARLY && !rule.has(RulePart.BYMONTH);
    List<Integer> monthDay =
        sameDate ? List.of(start.getDayOfMonth()) : rule.of(RulePart.BYMONTHDAY);
    months = bits(sameMonth ? List.of(start.getMonthValue()) : rule.of(RulePart.BYMONTH));
    monthDays = new Numbering(monthDay, LONGEST_MONTH);
    yearDays = new Numbering(rule.of(RulePart.BYYEARDAY), LONGEST_YEAR);
    weeks = new Numbering(rule.of(RulePart.BYWEEKNO), MAX_WEEKS);
    weekStart = rule.weekStart();
    List<Weekday> days =
        noDayPart && ofWeeks ? List.of(new Weekday(start.getDayOfWeek(), 0)) : rule.weekdays();
    weekdays =
        bits(days.stream().filter(d -> d.number() == 0).map(d -> d.day().getValue()).toList());
    boolean some = days.stream().anyMatch(day -> day.number() != 0);
    numbered = some ? numbered(days) : new Numbering[0];
    numberedInMonth = rule.frequency() == Frequency.MONTHLY || rule.has(RulePart.BYMONTH);
  }

  private static Numbering[] numbered(List<Weekday> days) {
    return IntStream.rangeClosed(0, 7)
        .mapToObj(day ->
            days.stream()
                .filter(d -> d.day().getValue() == day && d.number() != 0)
                .map(Weekday::number)
                .toList())
        .map(numbers -> new Numbering(numbers, MAX_WEEKS))
        .toArray(Numbering[]::new);
  }

  private static int bits(List<Integer> numbers) {
    return numbers.stream().mapToInt(number -> 1 << number).reduce(0, (a, b) -> a | b);
  }

  /// Returns whether `BYMONTH` allows the month of `date`.
  boolean allowsMonth(LocalDate date) {
    return months == 0 || (months >> date.getMonthValue() & 1) != 0;
  }

  boolean allows(LocalDate date) {
    return allowsMonth(date)
        && (monthDays.isEmpty() || monthDays.has(date.getDayOfMonth(), date.lengthOfMonth()))
        && (yearDays.isEmpty() || yearDays.has(date.getDayOfYear(), date.lengthOfYear()))
        && allowsWeekday(date)
        && (weeks.isEmpty() || allowsWeek(date));
  }

  private boolean allowsWeekday(LocalDate date) {
    if (weekdays == 0 && numbered.length == 0) {
      return true;
    }
    int day = date.getDayOfWeek().getValue();
    if ((weekdays >> day & 1) != 0) {
      return true;
    }
    if (numbered.length == 0) {
      return false;
    }
    int dayNumber = numberedInMonth ? date.getDayOfMonth() : date.getDayOfYear();
    int length = numberedInMonth ? date.lengthOfMonth() : date.lengthOfYear();
    int ordinal = (dayNumber - 1) / 7 + 1;
    return numbered[day].has(ordinal, ordinal + (length - dayNumber) / 7);
  }

  /// Returns whether `BYWEEKNO` allows the week of `date`. A week belongs to the year that contains
  /// its fourth day, because that year contains most of its days.
  private boolean allowsWeek(LocalDate date) {
    int inWeek = Math.floorMod(date.getDayOfWeek().getValue() - weekStart.getValue(), 7);
    LocalDate fourth = date.plusDays(3L - inWeek);
    int number = (fourth.getDayOfYear() - 1) / 7 + 1;
    return weeks.has(number, number + (fourth.lengthOfYear() - fourth.getDayOfYear()) / 7);
  }

  /// Returns the first matching day from `from` (inclusive) to `end` (exclusive), or null.
  @Nullable LocalDate first(LocalDate from, LocalDate end, WorkMeter meter) {
    LocalDate date = from;
    while (date.isBefore(end)) {
      meter.charge(1);
      if (!allowsMonth(date)) {
        date = date.plusMonths(1).withDayOfMonth(1);
      } else if (allows(date)) {
        return date;
      } else {
        date = date.plusDays(1);
      }
    }
    return null;
  }

  /// Returns the matching days from `from` (inclusive) to `end` (exclusive), in order.
  List<LocalDate> between(LocalDate from, LocalDate end, WorkMeter meter) {
    List<LocalDate> found = new ArrayList<>();
    for (LocalDate date = first(from, end, meter);
        date != null;
        date = first(date.plusDays(1), end, meter)) {
      found.add(date);
    }
    return found;
  }

  /// A set of ordinals, counted from the start if positive and from the end if negative.
  private static final class Numbering {
    private final boolean[] fromStart;
    private final boolean[] fromEnd;
    private final boolean empty;

    Numbering(List<Integer> numbers, int max) {
      empty = numbers.isEmpty();
      fromStart = new boolean[empty ? 0 : max + 2];
      fromEnd = new boolean[empty ? 0 : max + 2];
      numbers.forEach(n -> (n > 0 ? fromStart : fromEnd)[Math.abs(n)] = true);
    }

    boolean isEmpty() {
      return empty;
    }

    /// Returns whether the set contains position `number` in a sequence of `count` items, counted
    /// from either end.
    boolean has(int number, int count) {
      return !empty && (fromStart[number] || fromEnd[count - number + 1]);
    }
  }
}
