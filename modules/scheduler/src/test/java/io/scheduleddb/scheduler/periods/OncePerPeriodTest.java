package io.scheduleddb.scheduler.periods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.scheduler.periods.Cron.Cadence;
import io.scheduleddb.scheduler.periods.Excuses.Excuse;
import io.scheduleddb.scheduler.periods.Oracle.Situation;
import io.scheduleddb.scheduler.periods.Oracle.Verdict;
import io.scheduleddb.scheduler.periods.Scenario.Backfill;
import io.scheduleddb.scheduler.periods.Scenario.Edit;
import io.scheduleddb.scheduler.periods.Scenario.Event;
import io.scheduleddb.scheduler.periods.Scenario.Hold;
import io.scheduleddb.scheduler.periods.Scenario.HoldKind;
import io.scheduleddb.scheduler.periods.Scenario.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Crosses hourly, nightly and monthly jobs with every kind of hold, edit, trigger and backfill,
/// over months. [ScenarioGenerator] decides what happens, [ScenarioDriver] does it, and [Oracle]
/// judges what the handlers and the receiver of notifications saw.
///
/// `-Dperiods.seeds=1000-5000` runs other seeds. The first failures are reduced to the events that
/// they need.
///
/// Never rerun: its cases are generated, and its clock is simulated.
@Tag("extended")
class OncePerPeriodTest {
  private static final String SEEDS = System.getProperty("periods.seeds", "1-72");

  @Test
  void everyPeriodAndRequestRunsOnceOrHasAnExcuse() {
    String[] range = SEEDS.split("-", 2);
    Set<Enum<?>> reached = new HashSet<>();
    List<String> failures = new ArrayList<>();
    for (long seed = Long.parseLong(range[0]); seed <= Long.parseLong(range[1]); seed++) {
      Scenario scenario = ScenarioGenerator.generate(seed);
      Verdict verdict = Oracle.judge(ScenarioDriver.play(scenario));
      if (!verdict.violations().isEmpty()) {
        String first = verdict.violations().getFirst();
        failures.add(seed + ": " + (failures.size() < 3 ? describe(shrink(scenario)) : first));
      }
      reached.addAll(verdict.reached());
    }
    assertTrue(failures.isEmpty(), () -> String.join("\n", failures));
    List<Enum<?>> unreached =
        Stream.<Enum<?>[]>of(HoldKind.values(), Excuse.values(), Situation.values())
            .flatMap(Stream::of)
            .filter(each -> !reached.contains(each))
            .toList();
    assertEquals(List.of(), unreached, "what these seeds don't reach");
  }

  @Test
  void aJobToWhichNothingHappensRunsOnTimeAndSendsNothing() {
    for (long seed = 0; seed < 12; seed++) {
      Journal journal = ScenarioDriver.play(ScenarioGenerator.generate(seed).withEvents(List.of()));
      assertEquals(List.of(), Oracle.judge(journal).violations());
      assertEquals(List.of(), journal.notices);
      assertTrue(journal.runs.stream().allMatch(run -> run.start().equals(run.due())));
    }
  }

  @Test
  void aBackfillDoesNotRepeatAnExpiredSuccessOfAnEarlierSchedule() {
    // The history begins at 09:00 on January 30, between that day's old and new times.
    assertKept(
        new Edit(at("03-01T09:00"), nightlyAt(19)),
        new Backfill(at("03-01T09:01"), Duration.ofDays(40), false));
  }

  @Test
  void aBackfillRunsATimeThatWasHeldDuringAnEditAndThenSkipped() {
    assertKept(
        new Hold(HoldKind.RESUME_WITH_SKIP, at("01-02T07:00"), at("01-02T16:00")),
        new Edit(at("01-02T15:00"), nightlyAt(9)),
        new Backfill(at("01-04T12:00"), Duration.ofDays(3), false));
  }

  @Test
  void aHeldTimeAndATriggerLeaveAPausedQueueOneAtATime() {
    assertKept(
        new Hold(HoldKind.PAUSE, at("01-02T06:00"), at("01-02T10:00")),
        new Hold(HoldKind.QUEUE_PAUSE, at("01-02T07:00"), at("01-02T12:00")),
        new Trigger(at("01-02T09:00"), true));
  }

  private static Instant at(String time) {
    return Instant.parse("2027-" + time + ":30Z");
  }

  private static Cron nightlyAt(int hour) {
    return new Cron(Cadence.NIGHTLY, Duration.ofHours(hour));
  }

  /// Plays the events for a webhook that is due at 08:00.
  private static void assertKept(Event... events) {
    Instant end = events[events.length - 1].at().plus(Duration.ofDays(3));
    Scenario scenario = new Scenario(nightlyAt(8), false, false, List.of(events), end);
    assertTrue(violations(scenario).isEmpty(), () -> describe(scenario));
  }

  private static List<String> violations(Scenario scenario) {
    return Oracle.judge(ScenarioDriver.play(scenario)).violations();
  }

  /// Removes the events without which a scenario still fails.
  private static Scenario shrink(Scenario failing) {
    Scenario smallest = failing;
    for (Event event : failing.events().reversed()) {
      List<Event> others = new ArrayList<>(smallest.events());
      others.remove(event);
      Scenario smaller = smallest.withEvents(others);
      if (!violations(smaller).isEmpty()) {
        smallest = smaller;
      }
    }
    return smallest;
  }

  private static String describe(Scenario scenario) {
    Journal journal = ScenarioDriver.play(scenario);
    return "%s, %s%n%s%n%s"
        .formatted(
            scenario.hasWorker() ? "worker" : "webhook",
            scenario.firesAll() ? "fire_all" : "default policies",
            Oracle.judge(journal).violations().getFirst(),
            journal);
  }
}
