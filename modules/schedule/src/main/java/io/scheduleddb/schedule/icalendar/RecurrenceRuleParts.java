package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.schedule.Exclusions;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The parts of an `RRULE` value. [RuleInstances] interprets them.
///
/// @param line the source line
record RecurrenceRuleParts(ContentLine line, List<String> parts) {
  private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss");

  /// Parts that only restate the default.
  private static final List<String> DEFAULT_PARTS = List.of("RSCALE=GREGORIAN", "SKIP=OMIT");

  /// Parses a rule, tolerating the trailing semicolon that some programs write.
  static RecurrenceRuleParts read(ContentLine line) {
    String plain = line.value().replace(" ", "").toUpperCase(Locale.ROOT);
    return new RecurrenceRuleParts(
        line,
        Arrays.stream(plain.split(";", -1))
            .filter(part -> !part.isEmpty() && !DEFAULT_PARTS.contains(part))
            .toList());
  }

  /// Returns the value of a part, or null if it is absent.
  @Nullable String part(String name) {
    String begin = name + "=";
    return parts.stream()
        .filter(part -> part.startsWith(begin))
        .map(part -> part.substring(begin.length()))
        .findFirst()
        .orElse(null);
  }

  boolean hasEnd() {
    return part("COUNT") != null || part("UNTIL") != null;
  }

  /// Returns whether the rule has any of the given parts.
  boolean hasAny(String... parts) {
    return Arrays.stream(parts).anyMatch(part -> part(part) != null);
  }

  private RecurrenceRuleParts without(String name) {
    return new RecurrenceRuleParts(
        line, parts.stream().filter(part -> !part.startsWith(name + "=")).toList());
  }

  private RecurrenceRuleParts with(String part) {
    return new RecurrenceRuleParts(line, Stream.concat(parts.stream(), Stream.of(part)).toList());
  }

  /// Returns a copy with `UNTIL` converted to the series' zone. For an all-day series, `UNTIL`
  /// becomes 23:59:59 on the last day, even if the file gives it as the instant at which that day
  /// starts or ends in some zone.
  RecurrenceRuleParts endingBy(EventTime start) {
    String untilText = part("UNTIL");
    IcalendarTimeParser end = untilText == null ? null : IcalendarTimeParser.read(untilText);
    if (end == null || (!start.date() && (end.offset() == null || start.place().isJob()))) {
      return this;
    }
    LocalDateTime time = end.time();
    if (end.offset() != null) {
      Instant instant = end.time().toInstant(end.offset());
      time = start.place().isJob() ? middle(instant) : start.place().time(instant);
    }
    return until(start.date() ? time.toLocalDate().atTime(LocalTime.of(23, 59, 59)) : time);
  }

  /// Returns a local time on the day that `UNTIL` refers to, when the zone isn't known. `instant`
  /// is taken to be the last second of that day if its seconds field is 59, and otherwise the first
  /// second. Moving 12 hours toward the middle of the day gives the right date in any zone within
  /// 12 hours of UTC.
  private static LocalDateTime middle(Instant instant) {
    LocalDateTime time = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
    return time.getSecond() == 59
        ? time.plusSeconds(1).minusHours(12)
        : time.plusHours(12).minusSeconds(1);
  }

  /// Returns a copy that ends at the local time `last`, inclusive.
  RecurrenceRuleParts until(LocalDateTime last) {
    return without("COUNT").without("UNTIL").with("UNTIL=" + TIME.format(last));
  }

  /// Returns a copy that ends after `count` instances.
  RecurrenceRuleParts times(int count) {
    return without("COUNT").without("UNTIL").with("COUNT=" + count);
  }

  /// Converts this to an exclusion rule without a zone of its own.
  Exclusions.Rule rule(LocalDateTime start, Duration length, Set<LocalDateTime> except) {
    return new Exclusions.Rule(
        String.join(";", parts), start, length, null, null, new TreeSet<>(except));
  }
}
