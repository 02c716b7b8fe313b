package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.scheduler.policy.MisfireRules;
import io.scheduleddb.testkit.checker.RecordedEvents;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Misfires are reported with their cause.
@Tag("extended")
class OverloadTest {
  @TempDir Path directory;

  private static List<String> reasonsOfMissed(Simulation simulation) {
    return simulation.history("tick").stream()
        .filter(each -> each.outcome() == Outcome.MISSED)
        .map(Execution::reason)
        .toList();
  }

  @Test
  void executionsThatFindNoCapacityAreReportedAsOverload() {
    try (Simulation simulation = new Simulation(directory, 1, 1, 1);
        RecordedEvents log = new RecordedEvents()) {
      simulation.receiver =
          call ->
              new SimulatedCallSender.Response(
                  200, Duration.ofMillis(call.job().value().equals("slow") ? 25_000 : 3));
      simulation.apply(JobSamples.once("slow", Simulation.in(1)));
      simulation.apply(JobSamples.every("tick", Duration.ofSeconds(5), Simulation.START));
      simulation.advance(Duration.ofMinutes(1));
      assertEquals(
          Collections.nCopies(4, StoredReason.OVERLOAD.text()), reasonsOfMissed(simulation));
      assertEquals(1, log.events("scheduler-overloaded").size());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "suspension", "no majority"})
  void anOutageIsNotOverload(String outage) {
    try (Simulation simulation = new Simulation(directory, 1);
        RecordedEvents log = new RecordedEvents()) {
      simulation.apply(JobSamples.every("tick", Duration.ofSeconds(5), Simulation.START));
      simulation.advance(Duration.ofSeconds(1));
      if (outage.equals("no majority")) {
        simulation.confirmed = () -> simulation.now().isAfter(Simulation.in(26));
      } else {
        simulation.sleep(Duration.ofSeconds(25));
      }
      if (outage.equals("crash")) {
        simulation.crash();
      }
      simulation.advance(Duration.ofMinutes(1));
      assertEquals(Collections.nCopies(4, MisfireRules.OUTAGE_REASON), reasonsOfMissed(simulation));
      assertEquals(List.of(), log.events("scheduler-overloaded"));
    }
  }
}
