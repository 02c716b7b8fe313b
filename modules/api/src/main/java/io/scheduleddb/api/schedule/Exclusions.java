package io.scheduleddb.api.schedule;

import io.scheduleddb.api.Invariant;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The times that are excluded from a schedule: the union of all components, in the local time of
/// `zone`. The end of every range is exclusive.
///
/// @param zone a zone name, as in [Schedule], or [#JOB_ZONE]
/// @param dates whole days
/// @param yearly whole days that recur every year
/// @param weekdays whole days that recur every week
/// @param hours daily ranges; a range spans midnight if its end is not after its start
public record Exclusions(
    String zone,
    SortedSet<LocalDate> dates,
    SortedSet<MonthDay> yearly,
    SortedSet<DayOfWeek> weekdays,
    List<Hours> hours,
    List<Period> periods,
    List<Rule> rules) {
  /// A special `zone` value: the exclusions are evaluated in the time zone of each job that uses
  /// them. Valid only in a [Calendar].
  public static final String JOB_ZONE = "job";

  /// The approximate length of a date, time range or period as text.
  private static final int ITEM_LENGTH = 40;

  /// Dates and periods that end within this many days of each other count as one occasion.
  private static final int OCCASION_DAYS = 60;

  private static final Pattern UNTIL = Pattern.compile("UNTIL=(\\d{8})");

  /// A daily time range.
  public record Hours(LocalTime from, LocalTime to) {}

  /// A single time range.
  public sealed interface Period {
    /// A range between two instants, independent of the time zone.
    record Exact(Instant from, Instant to) implements Period {}

    /// A range between two local times.
    record Local(LocalDateTime from, LocalDateTime to) implements Period {}
  }

  /// A recurring time range.
  ///
  /// @param rrule an RFC 5545 recurrence rule; in canonical form once it is stored
  /// @param start its `DTSTART`, in whole seconds
  /// @param length the duration of each range
  /// @param zone the rule's time zone; null to use that of the exclusions
  /// @param end the start of the last range, if the rule has a local `UNTIL` or a `COUNT`; null if
  ///   the rule is endless or its `UNTIL` is in UTC
  /// @param except the start times of the ranges to omit
  public record Rule(
      String rrule,
      LocalDateTime start,
      Duration length,
      @Nullable String zone,
      @Nullable LocalDateTime end,
      SortedSet<LocalDateTime> except) {
    public Rule {
      except = sorted(except);
      Invariant.check(length.isPositive(), "length not positive", length);
    }

    /// Returns the day on which the last range can start, or null if the rule is endless.
    @Nullable LocalDate lastDate() {
      if (end != null) {
        return end.toLocalDate();
      }
      Matcher until = UNTIL.matcher(rrule);
      return until.find()
          ? LocalDate.parse(until.group(1), DateTimeFormatter.BASIC_ISO_DATE)
          : null;
    }

    /// Returns a copy in another time zone, or in that of the exclusions if `zone` is null.
    public Rule in(@Nullable String zone) {
      return new Rule(rrule, start, length, zone, end, except);
    }
  }

  public Exclusions {
    dates = sorted(dates);
    yearly = sorted(yearly);
    weekdays = sorted(weekdays);
    hours = List.copyOf(hours);
    periods = List.copyOf(periods);
    rules = List.copyOf(rules);
  }

  private static <T extends Comparable<? super T>> SortedSet<T> sorted(Collection<T> all) {
    return Collections.unmodifiableSortedSet(new TreeSet<T>(all));
  }

  /// Returns an empty set of exclusions.
  public static Exclusions none(String zone) {
    return new Exclusions(
        zone, new TreeSet<>(), new TreeSet<>(), new TreeSet<>(), List.of(), List.of(), List.of());
  }

  /// Returns whether these exclusions use the time zone of each job.
  public boolean isInJobZone() {
    return zone.equals(JOB_ZONE);
  }

  /// Resolves [#JOB_ZONE] to the given zone.
  public Exclusions forJobIn(String jobZone) {
    return isInJobZone()
        ? new Exclusions(jobZone, dates, yearly, weekdays, hours, periods, rules)
        : this;
  }

  /// Returns the last day of the dates, periods and rules that end, or null if there are none.
  /// Absolute times count in UTC.
  public @Nullable LocalDate lastDate() {
    return Stream.of(
            dates.reversed().stream().limit(1),
            periods.stream().map(Exclusions::lastDateOf),
            rules.stream().flatMap(rule -> Stream.ofNullable(rule.lastDate())))
        .flatMap(each -> each)
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  /// Returns [#lastDate] if the entries are a series that must be continued, such as a year's
  /// holidays. Returns null for one occasion, such as a maintenance period.
  public @Nullable LocalDate seriesEnd() {
    LocalDate last = lastDate();
    if (last == null || rules.stream().anyMatch(rule -> rule.lastDate() != null)) {
      return last;
    }
    return Stream.concat(dates.stream(), periods.stream().map(Exclusions::lastDateOf))
            .anyMatch(last.minusDays(OCCASION_DAYS)::isAfter)
        ? last
        : null;
  }

  private static LocalDate lastDateOf(Period period) {
    return switch (period) {
      case Period.Exact exact -> LocalDate.ofInstant(exact.to().minusNanos(1), ZoneOffset.UTC);
      case Period.Local local -> local.to().minusNanos(1).toLocalDate();
    };
  }

  /// Returns the number of times and rules.
  public int size() {
    return dates.size()
        + yearly.size()
        + weekdays.size()
        + hours.size()
        + periods.size()
        + rules.size();
  }

  /// Returns the approximate length of the text form, in characters.
  public int length() {
    int length = ITEM_LENGTH * size();
    for (Rule rule : rules) {
      length += rule.rrule.length() + ITEM_LENGTH * rule.except.size();
    }
    return length;
  }

  /// Returns the canonical text that is stored and logged; see [ExclusionsText].
  public String text() {
    return ExclusionsText.of(this);
  }

  /// Parses the output of [#text]. Throws [IllegalArgumentException] for any other input.
  public static Exclusions parse(String text) {
    return ExclusionsText.parse(text);
  }
}
