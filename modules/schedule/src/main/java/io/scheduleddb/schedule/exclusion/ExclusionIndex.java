package io.scheduleddb.schedule.exclusion;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.schedule.recurrence.RecurringSpans;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The content of [Exclusions], stored in sorted arrays that don't depend on the time zone. All
/// exclusions except recurrence rules are found by binary search. Immutable.
public final class ExclusionIndex {
  /// What indexing one date, hour or period costs, in steps of [WorkMeter].
  private static final int ENTRY_COST = 6;

  private static final int FIXED_BYTES = 500;

  private final SpanSet exact;

  /// The periods in local time, converted to instants as if the zone were UTC.
  private final SpanSet local;

  private final long[] epochDays;
  private final BitSet yearly = new BitSet();
  private final Set<DayOfWeek> weekdays;
  private final DailyHours hours;
  private final List<Rule> rules = new ArrayList<>();

  /// @param zone the rule's own time zone, or null if it has none
  record Rule(RecurringSpans spans, @Nullable ZoneId zone) {}

  /// @throws java.time.zone.ZoneRulesException when this machine doesn't know the zone of a rule
  public ExclusionIndex(Exclusions all) {
    WorkMeter.current().charge(ENTRY_COST * all.size());
    List<SpanSet.Span> exactSpans = new ArrayList<>();
    List<SpanSet.Span> localSpans = new ArrayList<>();
    for (Exclusions.Period period : all.periods()) {
      switch (period) {
        case Exclusions.Period.Exact(Instant from, Instant to) ->
            exactSpans.add(new SpanSet.Span(from, to));
        case Exclusions.Period.Local(LocalDateTime from, LocalDateTime to) ->
            localSpans.add(
                new SpanSet.Span(from.toInstant(ZoneOffset.UTC), to.toInstant(ZoneOffset.UTC)));
      }
    }
    exact = new SpanSet(exactSpans);
    local = new SpanSet(localSpans);
    epochDays = all.dates().stream().mapToLong(LocalDate::toEpochDay).toArray();
    all.yearly().forEach(day -> yearly.set(dayIndex(day.getMonthValue(), day.getDayOfMonth())));
    weekdays = all.weekdays();
    hours = new DailyHours(all.hours());
    for (Exclusions.Rule rule : all.rules()) {
      ZoneId zone = rule.zone() == null ? null : ZoneId.of(rule.zone());
      rules.add(new Rule(new RecurringSpans(rule), zone));
    }
  }

  /// Returns an estimate of the memory that this takes.
  public long bytes() {
    long ruleBytes = rules.stream().mapToLong(rule -> rule.spans.bytes()).sum();
    long dateBytes = (long) Long.BYTES * epochDays.length;
    return FIXED_BYTES + exact.bytes() + local.bytes() + dateBytes + hours.bytes() + ruleBytes;
  }

  List<Rule> rules() {
    return rules;
  }

  /// Returns the end of the [Exclusions.Period.Exact] that contains `at`, or null if none does.
  @Nullable Instant exactEnd(Instant at) {
    return exact.end(at);
  }

  /// Returns the end of the first local exclusion (a period, a day or a range of hours) that
  /// contains `at`, or null if none does. [LocalDateTime#MAX] means that the exclusion never ends.
  @Nullable LocalDateTime localEnd(LocalDateTime at) {
    Instant period = local.end(at.toInstant(ZoneOffset.UTC));
    if (period != null) {
      return LocalDateTime.ofInstant(period, ZoneOffset.UTC);
    }
    LocalDate day = at.toLocalDate();
    if (Arrays.binarySearch(epochDays, day.toEpochDay()) >= 0
        || yearly.get(dayIndex(day.getMonthValue(), day.getDayOfMonth()))) {
      return day.plusDays(1).atStartOfDay();
    }
    return weekdays.contains(day.getDayOfWeek()) ? endOfWeekdays(day) : hours.end(at);
  }

  private LocalDateTime endOfWeekdays(LocalDate day) {
    if (weekdays.size() == DayOfWeek.values().length) {
      return LocalDateTime.MAX;
    }
    LocalDate end = day;
    while (weekdays.contains(end.getDayOfWeek())) {
      end = end.plusDays(1);
    }
    return end.atStartOfDay();
  }

  private static int dayIndex(int month, int dayOfMonth) {
    return 32 * month + dayOfMonth;
  }
}
