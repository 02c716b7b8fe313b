package io.scheduleddb.cli.importer.cron;

import io.scheduleddb.cli.terminal.CliException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cron expression with the meaning that it has in another scheduler.
public final class SourceCron {
  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  private static final int MAX_LENGTH = 256;

  /// The server schedules nothing after this year.
  private static final int LAST_YEAR = 2099;

  private static final int SECONDS_PER_DAY = 86_400;

  final CronSyntax syntax;
  final SourceCronField seconds;
  final SourceCronField minutes;
  final SourceCronField hours;
  final SourceCronField monthDays;
  final SourceCronField months;
  final SourceCronField weekDays;
  final SourceCronField years;
  final boolean hasYear;

  private SourceCron(List<String> fields, CronSyntax syntax) {
    this.syntax = syntax;
    seconds = new SourceCronField(fields.get(0), CronUnit.SECOND, syntax);
    minutes = new SourceCronField(fields.get(1), CronUnit.MINUTE, syntax);
    hours = new SourceCronField(fields.get(2), CronUnit.HOUR, syntax);
    monthDays = new SourceCronField(fields.get(3), CronUnit.MONTH_DAY, syntax);
    months = new SourceCronField(fields.get(4), CronUnit.MONTH, syntax);
    weekDays = new SourceCronField(fields.get(5), CronUnit.weekDay(syntax), syntax);
    hasYear = fields.size() > 6;
    years = new SourceCronField(hasYear ? fields.get(6) : "*", CronUnit.YEAR, syntax);
    if (syntax.isQuartzLike() && isEitherDay()) {
      throw CliException.badData("one of the two day fields must be ?");
    }
  }

  /// Parses an expression that starts with minutes, or a macro such as `@daily`.
  ///
  /// @throws CliException if it is invalid
  public static SourceCron ofMinutes(String expression, CronSyntax syntax) {
    if (expression.startsWith("@") && !syntax.isQuartzLike()) {
      String expanded = MACROS.get(expression.toLowerCase(Locale.ROOT));
      if (expanded == null) {
        throw CliException.badData("unknown macro " + expression);
      }
      return ofMinutes(expanded, syntax);
    }
    int count = syntax == CronSyntax.EVENTBRIDGE ? 6 : 5;
    List<String> fields = fields(expression, count, count);
    fields.addFirst("0");
    return new SourceCron(fields, syntax);
  }

  /// Parses an expression that starts with seconds.
  ///
  /// @throws CliException if it is invalid
  public static SourceCron ofSeconds(String expression, CronSyntax syntax) {
    return new SourceCron(fields(expression, 6, syntax == CronSyntax.QUARTZ ? 7 : 6), syntax);
  }

  private static List<String> fields(String expression, int min, int max) {
    if (expression.length() > MAX_LENGTH) {
      throw CliException.badData("its schedule is longer than " + MAX_LENGTH + " characters");
    }
    List<String> fields = new ArrayList<>(List.of(expression.strip().split("\\s+", -1)));
    if (fields.size() < min || fields.size() > max) {
      throw CliException.badData(
          "the schedule \"%s\" must have %s fields"
              .formatted(expression, min == max ? String.valueOf(min) : min + " or " + max));
    }
    return fields;
  }

  boolean isEitherDay() {
    return !monthDays.isWildcard() && !weekDays.isWildcard();
  }

  /// Returns whether nonexistent times are skipped and repeated times run twice.
  boolean followsWallClock() {
    return syntax == CronSyntax.ROBFIG || (syntax == CronSyntax.VIXIE && hasWildcardTime());
  }

  /// Returns whether the entry runs at every minute or every hour, rather than at fixed times.
  boolean hasWildcardTime() {
    return minutes.isWildcard() || hours.isWildcard();
  }

  private Stream<SourceCronField> fields() {
    return Stream.of(seconds, minutes, hours, monthDays, months, weekDays, years);
  }

  /// Returns whether the source scheduler picks some of the values at random.
  public boolean isRandom() {
    return fields().anyMatch(SourceCronField::isRandom);
  }

  public List<String> notes() {
    return fields().flatMap(field -> field.notes().stream()).toList();
  }

  /// Returns the next times after `after` at which the source scheduler runs the entry.
  public List<Instant> next(Instant after, ZoneId zone, int count) {
    TreeSet<Instant> next = new TreeSet<>();
    int[] times = secondsOfDay();
    for (LocalDate day = after.atZone(zone).toLocalDate();
        day.getYear() <= LAST_YEAR && next.size() < count;
        day = day.plusDays(1)) {
      if (!isDay(day)) {
        continue;
      }
      for (int time : times) {
        List<Instant> instants = instants(day.atTime(LocalTime.ofSecondOfDay(time)), zone);
        // Within a repeated hour, a later local time can be an earlier instant.
        if (next.size() >= count
            && !instants.isEmpty()
            && instants.getFirst().isAfter(next.last())) {
          break;
        }
        for (Instant instant : instants) {
          if (instant.isAfter(after)) {
            next.add(instant);
          }
        }
      }
    }
    return next.stream().limit(count).toList();
  }

  /// Returns the shortest time between two runs, assuming that the entry runs every day.
  public Duration shortestGap() {
    int[] times = secondsOfDay();
    int gap = times[0] + SECONDS_PER_DAY - times[times.length - 1];
    for (int i = 1; i < times.length; i++) {
      gap = Math.min(gap, times[i] - times[i - 1]);
    }
    return Duration.ofSeconds(gap);
  }

  private int[] secondsOfDay() {
    IntStream ofDay =
        hours.values().stream().flatMap(hour -> minutes.values().stream().map(m -> hour * 60 + m));
    return ofDay.flatMap(minute -> seconds.values().stream().map(s -> minute * 60 + s)).toArray();
  }

  private List<Instant> instants(LocalDateTime time, ZoneId zone) {
    ZoneOffsetTransition transition = zone.getRules().getTransition(time);
    if (transition == null) {
      return List.of(time.atZone(zone).toInstant());
    }
    if (transition.isGap()) {
      boolean skipped = followsWallClock() || syntax.isQuartzLike();
      return skipped ? List.of() : List.of(transition.getInstant());
    }
    Instant first = time.toInstant(transition.getOffsetBefore());
    Instant second = time.toInstant(transition.getOffsetAfter());
    if (followsWallClock()) {
      return List.of(first, second);
    }
    return List.of(syntax == CronSyntax.QUARTZ ? second : first);
  }

  private boolean isDay(LocalDate day) {
    if (!months.values().get(day.getMonthValue()) || !years.values().get(day.getYear())) {
      return false;
    }
    return isEitherDay()
        ? monthDays.matchesDay(day) || weekDays.matchesDay(day)
        : monthDays.matchesDay(day) && weekDays.matchesDay(day);
  }
}
