package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.Exclusions.Period;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the exclusions of a file's events.
final class ExclusionCollector {
  private static final Pattern RULE = Pattern.compile("/rules/(\\d+)/.*");

  /// The end of the supported range of dates. Later times have no four-digit year.
  private static final LocalDateTime END = LocalDateTime.of(10_000, 1, 1, 0, 0);

  /// The limits of a calendar. If a file exceeds them, for example because it holds years of
  /// meetings, past events are dropped.
  private static final int MAX_ENTRIES = 10_000;

  private static final int MAX_RULES = 200;

  /// The maximum number of periods that are collected, including past ones that are dropped later.
  private static final int MAX_SPANS = 100_000;

  private record Span(LocalDateTime from, LocalDateTime to, EventZone place) {}

  private record Recurring(Exclusions.Rule rule, EventZone place) {}

  private final Instant now;
  private final Set<Span> spans = new LinkedHashSet<>();
  private final Map<Recurring, ContentLine> rules = new LinkedHashMap<>();
  private final Set<Recurring> over = new HashSet<>();

  ExclusionCollector(Instant now) {
    this.now = now;
  }

  /// Adds the period between two times, unless it is empty.
  ///
  /// @param line the source line, for error messages
  void add(ContentLine line, LocalDateTime from, LocalDateTime to, EventZone place) {
    // A time with a zone must end a day earlier, because converting it to an instant can move it
    // past the limit.
    if (to.isAfter(place.isJob() ? END : END.minusDays(1))) {
      throw line.refused("makes the event end after the year 9999");
    }
    if (spans.size() == MAX_SPANS) {
      throw line.refused("exceeds the limit of %,d periods per file".formatted(MAX_SPANS));
    }
    if (from.isBefore(to)) {
      spans.add(new Span(from, to, place));
    }
  }

  /// Adds a recurrence rule.
  ///
  /// @param line the source line, for error messages
  /// @param over whether all instances of the rule end before [#today]
  void add(ContentLine line, Exclusions.Rule rule, EventZone place, boolean over) {
    Recurring recurring = new Recurring(rule, place);
    rules.putIfAbsent(recurring, line);
    if (over) {
      this.over.add(recurring);
    }
  }

  /// Returns the local time one day ago. An event that ended before then is in the past in every
  /// time zone.
  LocalDateTime today(EventZone place) {
    return place.time(now).minusDays(1);
  }

  private void dropPastEvents() {
    if (rules.size() > MAX_RULES) {
      rules.keySet().removeAll(over);
    }
    if (spans.size() + rules.size() > MAX_ENTRIES) {
      spans.removeIf(span -> span.to.isBefore(today(span.place)));
    }
  }

  /// Returns all exclusions, as local times in one zone where possible. If any event has no zone,
  /// the job's zone is used. Otherwise `fileZone` is used or, failing that, the first event zone
  /// that has an ID and isn't UTC. The last resort is UTC. Times in other zones become instants.
  ///
  /// @param fileZone the file's default zone; null if it has none
  Exclusions all(@Nullable EventZone fileZone) {
    dropPastEvents();
    EventZone clock = clock(fileZone);
    Set<LocalDate> dates = new TreeSet<>();
    List<Period> periods = new ArrayList<>();
    for (Span span : spans) {
      if (!span.place.equals(clock)) {
        EventZone place = span.place;
        periods.add(new Period.Exact(place.instant(span.from), place.instant(span.to)));
      } else if (span.from.toLocalTime().equals(LocalTime.MIDNIGHT)
          && span.from.plusDays(1).equals(span.to)) {
        dates.add(span.from.toLocalDate());
      } else {
        periods.add(new Period.Local(span.from, span.to));
      }
    }
    return new Exclusions(
        Objects.requireNonNull(clock.id()),
        new TreeSet<>(dates),
        new TreeSet<>(),
        new TreeSet<>(),
        List.of(),
        periods,
        rules.keySet().stream().map(each -> in(clock, each)).toList());
  }

  private EventZone clock(@Nullable EventZone fileZone) {
    List<EventZone> places =
        Stream.concat(
                spans.stream().map(Span::place), rules.keySet().stream().map(Recurring::place))
            .toList();
    if (places.contains(EventZone.JOB)) {
      return EventZone.JOB;
    }
    if (fileZone != null && fileZone.id() != null) {
      return fileZone;
    }
    return places.stream()
        .filter(place -> place.id() != null && !place.equals(EventZone.UTC))
        .findFirst()
        .orElse(EventZone.UTC);
  }

  private static Exclusions.Rule in(EventZone clock, Recurring each) {
    Exclusions.Rule rule = each.rule;
    return new Exclusions.Rule(
        rule.rrule(),
        rule.start(),
        rule.length(),
        each.place.equals(clock) ? null : each.place.id(),
        rule.end(),
        rule.except());
  }

  /// Rewrites an error about the exclusions from [#all] so that it names the offending line of the
  /// file.
  ProblemException withLineNumber(ProblemException refusal) {
    Problem problem = refusal.problem();
    Matcher rule =
        RULE.matcher(problem.errors().isEmpty() ? "" : problem.errors().getFirst().pointer());
    return rule.matches()
        ? List.copyOf(rules.values())
            .get(Integer.parseInt(rule.group(1)))
            .refused(problem.errors().getFirst().detail())
        : refusal;
  }
}
