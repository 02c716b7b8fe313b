package io.scheduleddb.api.schedule;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The text format of [Exclusions] in the log and the store. Each kind of exclusion, and each rule,
/// has a line that starts with a keyword. Equal exclusions have equal text. An unknown keyword is
/// an error, because ignoring the line would cause calls at excluded times.
///
/// ```
/// zone Europe/Berlin
/// dates 2026-12-24 2026-12-31
/// yearly --12-25
/// weekdays SATURDAY SUNDAY
/// hours 12:00/13:00
/// local 2026-07-27T00:00/2026-08-15T00:00
/// exact 2026-06-01T08:00:00Z/2026-06-01T09:00:00Z
/// rule FREQ=MONTHLY 2026-01-01T00:00 PT24H - - 2026-03-01T00:00
/// ```
///
/// A rule line has the rule, start, length, zone, end and exceptions. `-` marks an absent value.
final class ExclusionsText {
  private static final String NONE = "-";

  private String zone = "UTC";
  private SortedSet<LocalDate> dates = new TreeSet<>();
  private SortedSet<MonthDay> yearly = new TreeSet<>();
  private SortedSet<DayOfWeek> weekdays = new TreeSet<>();
  private List<Exclusions.Hours> hours = List.of();
  private final List<Exclusions.Period> periods = new ArrayList<>();
  private final List<Exclusions.Rule> rules = new ArrayList<>();

  private ExclusionsText() {}

  static String of(Exclusions all) {
    StringBuilder text = new StringBuilder("zone ").append(all.zone());
    line(text, "dates", all.dates(), LocalDate::toString);
    line(text, "yearly", all.yearly(), MonthDay::toString);
    line(text, "weekdays", all.weekdays(), DayOfWeek::name);
    line(text, "hours", all.hours(), each -> each.from() + "/" + each.to());
    for (Exclusions.Period period : all.periods()) {
      switch (period) {
        case Exclusions.Period.Exact(Instant from, Instant to) ->
            text.append("\nexact ").append(from).append('/').append(to);
        case Exclusions.Period.Local(LocalDateTime from, LocalDateTime to) ->
            text.append("\nlocal ").append(from).append('/').append(to);
      }
    }
    all.rules().forEach(rule -> text.append("\nrule ").append(rule(rule)));
    return text.toString();
  }

  private static <T> void line(
      StringBuilder text, String word, Collection<T> all, Function<T, String> each) {
    if (!all.isEmpty()) {
      text.append('\n').append(word).append(' ');
      text.append(all.stream().map(each).collect(Collectors.joining(" ")));
    }
  }

  private static String rule(Exclusions.Rule rule) {
    String except =
        rule.except().stream().map(LocalDateTime::toString).collect(Collectors.joining(","));
    return String.join(
        " ",
        rule.rrule(),
        rule.start().toString(),
        rule.length().toString(),
        rule.zone() == null ? NONE : rule.zone(),
        rule.end() == null ? NONE : rule.end().toString(),
        except.isEmpty() ? NONE : except);
  }

  static Exclusions parse(String text) {
    ExclusionsText read = new ExclusionsText();
    try {
      text.lines().forEach(read::line);
    } catch (DateTimeException | IndexOutOfBoundsException e) {
      throw new IllegalArgumentException("malformed exclusions: " + text, e);
    }
    return new Exclusions(
        read.zone, read.dates, read.yearly, read.weekdays, read.hours, read.periods, read.rules);
  }

  private void line(String line) {
    String[] words = line.split(" ");
    switch (words[0]) {
      case "zone" -> zone = words[1];
      case "dates" -> dates = all(words, IsoTimes::date);
      case "yearly" -> yearly = all(words, MonthDay::parse);
      case "weekdays" -> weekdays = all(words, DayOfWeek::valueOf);
      case "hours" ->
          hours =
              Arrays.stream(words)
                  .skip(1)
                  .map(each -> ends(each, LocalTime::parse, Exclusions.Hours::new))
                  .toList();
      case "local" -> periods.add(ends(words[1], IsoTimes::dateTime, Exclusions.Period.Local::new));
      case "exact" -> periods.add(ends(words[1], IsoTimes::instant, Exclusions.Period.Exact::new));
      case "rule" -> rules.add(rule(words));
      default ->
          throw new IllegalArgumentException("exclusions that this version can't read: " + line);
    }
  }

  private static <T extends Comparable<? super T>> SortedSet<T> all(
      String[] words, Function<String, T> read) {
    return Arrays.stream(words).skip(1).map(read).collect(Collectors.toCollection(TreeSet::new));
  }

  private static <T, R> R ends(String text, Function<String, T> read, BiFunction<T, T, R> make) {
    int middle = text.indexOf('/');
    return make.apply(
        read.apply(text.substring(0, middle)), read.apply(text.substring(middle + 1)));
  }

  private static Exclusions.Rule rule(String[] words) {
    String except = words[6];
    return new Exclusions.Rule(
        words[1],
        IsoTimes.dateTime(words[2]),
        Duration.parse(words[3]),
        words[4].equals(NONE) ? null : words[4],
        local(words[5]),
        except.equals(NONE)
            ? new TreeSet<>()
            : Arrays.stream(except.split(","))
                .map(IsoTimes::dateTime)
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  private static @Nullable LocalDateTime local(String text) {
    return text.equals(NONE) ? null : IsoTimes.dateTime(text);
  }
}
