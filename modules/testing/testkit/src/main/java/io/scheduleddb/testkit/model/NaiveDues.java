package io.scheduleddb.testkit.model;

import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A reference model of a schedule, independent of the product's code. It lists every due time up
/// to a horizon.
///
/// @param all the due times within the job's dates, ignoring `max_occurrences`
public record NaiveDues(NavigableSet<Instant> all, Instant horizon) {
  /// How far before the horizon due times are listed. This covers all times that a history can
  /// refer to.
  private static final Duration SPAN = Duration.ofMinutes(20);

  private static final Pattern RULE =
      Pattern.compile("FREQ=(SECONDLY|MINUTELY)(?:;INTERVAL=(\\d+))?");

  static NaiveDues of(Schedule schedule, Bounds bounds, Instant horizon) {
    NavigableSet<Instant> all = all(schedule, horizon);
    Instant start = bounds.start();
    Instant last = bounds.last();
    all.removeIf(
        due -> (start != null && due.isBefore(start)) || (last != null && due.isAfter(last)));
    return new NaiveDues(all, horizon);
  }

  private static NavigableSet<Instant> all(Schedule schedule, Instant horizon) {
    Instant from = horizon.minus(SPAN);
    return switch (schedule) {
      case Schedule.Once once -> new TreeSet<>(List.of(once.due()));
      case Schedule.FixedDelay _, Schedule.After _, Schedule.Manual _ -> new TreeSet<>();
      case Schedule.Every every -> every(every, from, horizon);
      case Schedule.EveryPeriod every -> NaivePeriod.between(every, from, horizon);
      case Schedule.Recurrence rule -> every(exactly(rule), from, horizon);
      case Schedule.Cron cron -> NaiveCron.of(cron).between(from, horizon);
    };
  }

  /// Converts a recurrence rule to a fixed interval. The rule must consist only of `FREQ=SECONDLY`
  /// or `FREQ=MINUTELY` and an optional `INTERVAL`.
  private static Schedule.Every exactly(Schedule.Recurrence rule) {
    Matcher matcher = RULE.matcher(rule.rule());
    if (!matcher.matches()) {
      throw new IllegalArgumentException("the reference model doesn't support " + rule);
    }
    long count = matcher.group(2) == null ? 1 : Long.parseLong(matcher.group(2));
    long seconds = matcher.group(1).equals("MINUTELY") ? 60 * count : count;
    return new Schedule.Every(Duration.ofSeconds(seconds), rule.anchor());
  }

  private static NavigableSet<Instant> every(Schedule.Every every, Instant from, Instant to) {
    NavigableSet<Instant> dues = new TreeSet<>();
    long gap = every.interval().toMillis();
    long skipped = Math.max(0, Duration.between(every.anchor(), from).toMillis() / gap);
    for (Instant due = every.anchor().plusMillis(skipped * gap);
        due.isBefore(to);
        due = due.plusMillis(gap)) {
      dues.add(due);
    }
    return dues;
  }

  boolean isDue(Instant instant) {
    return all.contains(instant) || !instant.isBefore(horizon);
  }

  /// Returns the first due time after `instant`, or null if there is none before the horizon.
  public @Nullable Instant after(Instant instant) {
    return all.higher(instant);
  }

  public List<Instant> between(Instant first, Instant last) {
    return first.isAfter(last) ? List.of() : List.copyOf(all.subSet(first, true, last, true));
  }
}
