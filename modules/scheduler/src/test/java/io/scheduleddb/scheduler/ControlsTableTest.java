package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.service.RedeliveryService.Backfill;
import io.scheduleddb.testkit.checker.ManualTable;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the examples of user actions in `policy-cases.md`.
@Tag("extended")
class ControlsTableTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final JobId JOB = new JobId("job");
  private static final Precondition ANY = Precondition.none();

  @TempDir Path directory;

  @Test
  void userActionsMatchTheTable() throws IOException {
    List<List<String>> rows =
        ManualTable.rows(Path.of("src/test/resources/policy-cases.md"), "Controls");
    assertTrue(rows.size() >= 10);
    for (int i = 0; i < rows.size(); i++) {
      Path place = directory.resolve("row" + i);
      assertTrue(place.toFile().mkdir());
      play(place, rows.get(i).getFirst(), rows.get(i).subList(1, rows.get(i).size()));
    }
  }

  private static Instant time(String text) {
    return Instant.parse("2026-06-01T" + text + (text.length() == 5 ? ":00Z" : "Z"));
  }

  private static void play(Path place, String asked, List<String> due) {
    try (Simulation simulation = new Simulation(place, 1)) {
      simulation.advance(Duration.ofSeconds(1));
      simulation.receiver = delivery -> respond(delivery, simulation.now());
      Instant anchor = Simulation.START.minus(Duration.ofHours(1));
      JobCommand.CreateJob job =
          JobSamples.every("job", MINUTE, anchor, JobSamples.RECURRING, Bounds.NONE);
      simulation.apply(new JobCommand.CreateJob(job.spec(), time("12:01"), null, null));
      for (String request : asked.equals("–") ? new String[0] : asked.split(", ")) {
        String[] words = request.split(" ");
        simulation.advance(Duration.between(simulation.now(), time(words[0])));
        ask(simulation, words);
      }
      simulation.advance(Duration.between(simulation.now(), time("12:05:50")));
      for (int i = 0; i < due.size(); i++) {
        Instant instant = time("11:59").plusSeconds(60L * i);
        assertEquals(due.get(i), describeResult(simulation, instant), asked + ", due " + instant);
      }
    }
  }

  private static Response respond(Delivery delivery, Instant now) {
    boolean refused = delivery.due().equals(time("12:02")) && now.isBefore(time("12:04"));
    return new Response(refused ? 400 : 200, Duration.ofSeconds(1));
  }

  private static void ask(Simulation simulation, String[] words) {
    switch (words[1]) {
      case "cancel" -> simulation.ask(jobs -> jobs.cancel(JOB, null, ANY));
      case "backfill" -> {
        Backfill span = new Backfill(time(words[2]), time(words[3]), null, false, null);
        simulation.askServices(services -> services.redeliveries().backfill(JOB, span, ANY));
      }
      case "pause" -> {
        Instant until = words.length > 2 ? time(words[2]) : null;
        Misfire misfire = misfire(words, 3);
        simulation.askServices(services -> services.pauses().pause(JOB, until, misfire, null, ANY));
      }
      case "resume" -> {
        Misfire misfire = misfire(words, 2);
        simulation.askServices(services -> services.pauses().resume(JOB, misfire, null, ANY));
      }
      case "redeliver" -> redeliver(simulation, words[2]);
      default -> throw new IllegalArgumentException(words[1]);
    }
  }

  private static @Nullable Misfire misfire(String[] words, int at) {
    return words.length > at ? Misfire.valueOf(words[at].toUpperCase(Locale.ROOT)) : null;
  }

  private static void redeliver(Simulation simulation, String which) {
    if (which.equals("failed")) {
      HistoryEntry.Filter failed =
          new HistoryEntry.Filter(Set.of(Outcome.FAILED), null, Map.of(), null, null);
      simulation.askServices(services ->
          services.redeliveries().redeliver(failed, null, 10, RedeliveryOptions.because(null)));
    } else {
      simulation.askServices(services ->
          services
              .redeliveries()
              .redeliver(JOB, time(which), RedeliveryOptions.because(null), null, ANY));
    }
  }

  private static String describeResult(Simulation simulation, Instant due) {
    return simulation.history("job").stream()
        .filter(execution -> execution.due().equals(due))
        .findFirst()
        .map(ControlsTableTest::describeResult)
        .orElse("–");
  }

  private static String describeResult(Execution execution) {
    String outcome = String.valueOf(execution.outcome()).toLowerCase(Locale.ROOT);
    return execution.attempts().isEmpty()
        ? outcome
        : SchedulesTableTest.TIME.format(execution.attempts().getLast().result().startedAt())
            + " "
            + outcome;
  }
}
