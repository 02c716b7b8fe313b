package io.scheduleddb.scheduler.periods;

import io.scheduleddb.scheduler.periods.Cron.Cadence;
import io.scheduleddb.scheduler.periods.Scenario.Backfill;
import io.scheduleddb.scheduler.periods.Scenario.Edit;
import io.scheduleddb.scheduler.periods.Scenario.Event;
import io.scheduleddb.scheduler.periods.Scenario.Hold;
import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import io.scheduleddb.scheduler.periods.Scenario.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/// Generates a [Scenario] from a seed. Events come in bursts around a scheduled time, so that they
/// overlap. Any twelve consecutive seeds cross all cadences, targets and misfire policies.
final class ScenarioGenerator {
  private static final int BURSTS = 5;

  private final SplittableRandom random;
  private final boolean hasWorker;
  private final boolean firesAll;
  private final Cron first;
  private final List<Event> events = new ArrayList<>();
  private Cron cron;

  /// The time of the latest event so far, or the end of the latest hold.
  private Instant latest = Scenario.START;

  private ScenarioGenerator(long seed) {
    random = new SplittableRandom(seed);
    hasWorker = seed % 2 == 0;
    firesAll = seed % 4 >= 2;
    first = cron(Cadence.values()[(int) (seed % 3)]);
    cron = first;
  }

  static Scenario generate(long seed) {
    return new ScenarioGenerator(seed).scenario();
  }

  private Scenario scenario() {
    for (int i = 0; i < BURSTS; i++) {
      int quietPeriods = random.nextInt(cron.cadence() == Cadence.NIGHTLY ? 15 : 2);
      burst(cron.next(latest.plus(cron.cadence().length.multipliedBy(quietPeriods))));
    }
    events.sort(Comparator.comparing(Event::at));
    Instant end = latest.plus(cron.cadence().length.multipliedBy(3)).plus(Duration.ofHours(3));
    return new Scenario(first, hasWorker, firesAll, List.copyOf(events), end);
  }

  private void burst(Instant due) {
    Instant earliest = latest.plusSeconds(60);
    Instant at = due.plusSeconds(30).minus(duration());
    at = at.isBefore(earliest) ? earliest : at;
    for (int left = random.nextInt(1, 7); left > 0; left--) {
      switch (random.nextInt(10)) {
        case 0, 1 -> edit(at);
        case 2, 3 -> events.add(new Trigger(at, random.nextInt(3) == 0));
        case 4 -> events.add(new Backfill(at, reach(), random.nextInt(4) == 0));
        default -> hold(at, due);
      }
      latest = at.isAfter(latest) ? at : latest;
      at = at.plus(Duration.ofMinutes(1 + duration().toMinutes() / 2));
    }
  }

  private void hold(Instant at, Instant due) {
    HoldKind kind = HoldKind.values()[random.nextInt(HoldKind.values().length)];
    Instant until = (due.isAfter(at) ? due.plusSeconds(30) : at).plus(duration());
    boolean isLease = kind == HoldKind.SLOW_HANDLER || kind.excludes(HoldKind.HELD_KEY);
    // The clock stops often while a lease is open, so longer ones would make the test slow.
    Duration longestLease = Duration.ofHours(cron.cadence() == Cadence.NIGHTLY ? 50 : 6);
    if (isLease && until.isAfter(at.plus(longestLease))) {
      until = at.plus(longestLease);
    }
    boolean isExcluded =
        events.stream()
            .anyMatch(event ->
                event instanceof Hold other
                    && other.kind().excludes(kind)
                    && !other.until().isBefore(at));
    if (!isExcluded && (hasWorker || kind != HoldKind.NO_WORKER)) {
      events.add(new Hold(kind, at, until));
      if ((kind.pausesJob() || kind == HoldKind.SLOW_HANDLER) && random.nextInt(3) == 0) {
        events.add(new Trigger(until.minusSeconds(60), random.nextInt(3) == 0));
      }
      latest = until.isAfter(latest) ? until : latest;
    }
  }

  /// Moves the time within the period. At most one edit changes the cadence instead.
  private void edit(Instant at) {
    Cadence cadence = cron.cadence();
    if (cadence == first.cadence() && random.nextInt(8) == 0) {
      cadence = cadence == Cadence.NIGHTLY ? Cadence.MONTHLY : Cadence.NIGHTLY;
    }
    cron = cron(cadence);
    events.add(new Edit(at, cron));
  }

  private Cron cron(Cadence cadence) {
    return new Cron(cadence, Duration.ofMinutes(random.nextLong(1, cadence.length.toMinutes())));
  }

  /// Returns minutes, hours, a part of a period, or several periods.
  private Duration duration() {
    long period = cron.cadence().length.toMinutes();
    long[] limits = {50, 300, period, 4 * period};
    return Duration.ofMinutes(random.nextLong(1, limits[random.nextInt(limits.length)]));
  }

  /// Returns a few periods, or more than the retention.
  private Duration reach() {
    return cron.cadence() != Cadence.HOURLY && random.nextInt(3) == 0
        ? Duration.ofDays(random.nextInt(31, 120))
        : cron.cadence().length.multipliedBy(random.nextInt(1, 6));
  }
}
