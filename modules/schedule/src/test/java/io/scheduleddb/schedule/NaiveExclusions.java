package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Period;
import io.scheduleddb.schedule.recurrence.Recurrence;
import io.scheduleddb.schedule.recurrence.RecurrenceRule;
import io.scheduleddb.schedule.recurrence.RecurrenceRuleParser;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Exclusions as release 1.0 defines them, without indexes, horizons or memory between lookups.
final class NaiveExclusions {
  private final List<Function<Instant, @Nullable Instant>> sources = new ArrayList<>();

  NaiveExclusions(List<Exclusions> calendars, String jobZone) {
    calendars.forEach(calendar -> add(calendar.forJobIn(jobZone)));
  }

  @Nullable Instant next(JobSpec job, Instant after) {
    Instant due = ScheduleCalculator.next(job, after);
    for (int spans = 0; due != null && spans < 1_000; spans++) {
      Instant free = end(due);
      if (free == null) {
        return due;
      }
      due = ScheduleCalculator.next(job, free.minusNanos(1));
    }
    return null;
  }

  @Nullable Instant end(Instant at) {
    Instant end = null;
    for (int i = 0; end == null && i < sources.size(); i++) {
      end = sources.get(i).apply(at);
    }
    return end;
  }

  private void add(Exclusions all) {
    ZoneId zone = ZoneId.of(all.zone());
    List<List<Instant>> exact = new ArrayList<>();
    List<List<LocalDateTime>> local = new ArrayList<>();
    for (Period period : all.periods()) {
      switch (period) {
        case Period.Exact(Instant from, Instant to) -> exact.add(List.of(from, to));
        case Period.Local(LocalDateTime from, LocalDateTime to) -> local.add(List.of(from, to));
      }
    }
    sources.add(at -> endOfPeriods(exact, at));
    add(zone, at -> endOfPeriods(local, at));
    add(zone, at -> all.dates().contains(at.toLocalDate()) ? midnightAfter(at) : null);
    add(zone, at -> all.yearly().contains(MonthDay.from(at)) ? midnightAfter(at) : null);
    add(
        zone,
        at -> {
          LocalDateTime end = at;
          while (all.weekdays().contains(end.getDayOfWeek())) {
            end = midnightAfter(end);
          }
          return end.equals(at) ? null : end;
        });
    all.hours().forEach(hours -> add(zone, at -> endOfHours(hours, at)));
    all.rules().forEach(rule -> add(rule, rule.zone() == null ? zone : ZoneId.of(rule.zone())));
  }

  private void add(Exclusions.Rule rule, ZoneId zone) {
    RecurrenceRule parsed = RecurrenceRuleParser.parse(rule.rrule());
    Recurrence recurrence = new Recurrence(parsed, rule.start());
    RecurrenceRule.Until until = parsed.until();
    LocalDateTime last =
        until != null && until.utc()
            ? LocalDateTime.ofInstant(until.time().toInstant(ZoneOffset.UTC), zone)
            : rule.end();
    add(
        zone,
        at -> {
          LocalDateTime begin = at.minus(rule.length()).truncatedTo(ChronoUnit.SECONDS);
          do {
            begin = recurrence.firstFrom(begin.plusSeconds(1));
          } while (begin != null && rule.except().contains(begin));
          boolean begun =
              begin != null && !begin.isAfter(at) && (last == null || !begin.isAfter(last));
          return begin != null && begun ? begin.plus(rule.length()) : null;
        });
  }

  private void add(ZoneId zone, Function<LocalDateTime, @Nullable LocalDateTime> local) {
    sources.add(at -> {
      ZoneOffset offset = zone.getRules().getOffset(at);
      LocalDateTime end = local.apply(LocalDateTime.ofInstant(at, offset));
      if (end == null) {
        return null;
      }
      ZoneOffsetTransition transition = zone.getRules().nextTransition(at);
      return transition != null && transition.getInstant().isBefore(end.toInstant(offset))
          ? transition.getInstant()
          : end.toInstant(offset);
    });
  }

  private static <T extends Comparable<? super T>> @Nullable T endOfPeriods(
      List<List<T>> periods, T at) {
    for (List<T> period : periods) {
      if (period.getFirst().compareTo(at) <= 0 && at.compareTo(period.getLast()) < 0) {
        T later = endOfPeriods(periods, period.getLast());
        return later == null ? period.getLast() : later;
      }
    }
    return null;
  }

  private static @Nullable LocalDateTime endOfHours(Exclusions.Hours hours, LocalDateTime at) {
    LocalTime time = at.toLocalTime();
    boolean begun = !time.isBefore(hours.from());
    if (hours.from().isBefore(hours.to())) {
      return begun && time.isBefore(hours.to()) ? at.with(hours.to()) : null;
    }
    if (begun) {
      return midnightAfter(at).with(hours.to());
    }
    return time.isBefore(hours.to()) ? at.with(hours.to()) : null;
  }

  private static LocalDateTime midnightAfter(LocalDateTime at) {
    return at.toLocalDate().plusDays(1).atStartOfDay();
  }
}
