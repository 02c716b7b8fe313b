package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The at-most-once executions that a failover affects. The first leader is `n1`.
@Tag("extended")
class AtMostOnceFailoverTest {
  private static final Instant DUE = Simulation.START.plusSeconds(12);
  private static final int BURST = 400;

  /// The number of calls to one host that can be claimed but not yet sent.
  private static final int WINDOW = 32;

  private final List<String> called = new ArrayList<>();
  private final SimulatedCluster cluster =
      new SimulatedCluster(
          new SimulationSettings(
              new Random(1),
              Simulation.START,
              Duration.ofSeconds(10),
              List.of(Duration.ZERO, Duration.ZERO, Duration.ZERO),
              _ -> new MemoryJobStore(new MemoryJobStore.Files()),
              (limits, store, clock, random) ->
                  new TestSchedulers()
                      .create(
                          new SchedulerFactory.Limits(
                              limits.node(), limits.slotGap(), 1_024, 512, 50_000, 500),
                          store,
                          clock,
                          random),
              false));
  private final SimulatedNode first = cluster.nodes().getFirst();

  /// The number of calls after which the first leader is cut off from the other nodes.
  private int isolatedAfter = -1;

  @BeforeEach
  void begin() {
    cluster.randomFaults().end();
    cluster.receiver =
        (_, delivery) -> {
          called.add(delivery.job().value());
          if (called.size() == isolatedAfter) {
            first.isolate();
          }
          return new SimulatedCallSender.Response(200, Duration.ofSeconds(1));
        };
    cluster.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void submit(Command command) {
    var _ = first.submit(command);
  }

  private void createBurst() {
    for (int i = 0; i < BURST; i++) {
      submit(JobSamples.atMostOnce("job" + i, DUE));
    }
  }

  private void advanceTo(Duration afterDue) {
    cluster.advance(Duration.between(cluster.now(), DUE.plus(afterDue)));
  }

  private void failOver() {
    first.crash();
    cluster.elect(cluster.nodes().get(1));
    cluster.advance(Duration.ofSeconds(8));
  }

  private Outcome outcome(String id) {
    JobStore.Reader reader = cluster.nodes().get(1).reader();
    return Objects.requireNonNull(
        reader.outcome(Objects.requireNonNull(reader.job(new JobId(id))).number(), DUE));
  }

  @Test
  void aBurstThatIsDueDuringAFailoverIsDelivered() {
    createBurst();
    advanceTo(Duration.ofMillis(-100));
    failOver();
    assertEquals(BURST, called.size());
    called.forEach(id -> assertEquals(Outcome.COMPLETED, outcome(id)));
  }

  @Test
  void losingTheLeaderDuringABurstAffectsOnlyTheCallsThatWereSentOrAboutToBe() {
    isolatedAfter = 100;
    createBurst();
    advanceTo(Duration.ofMillis(500));
    int sent = called.size();
    assertTrue(sent >= isolatedAfter && sent <= isolatedAfter + WINDOW, sent + " calls");
    failOver();
    assertEquals(called.size(), Set.copyOf(called).size(), "a call was repeated");
    assertTrue(called.size() >= BURST - WINDOW, called.size() + " calls");
    called.subList(0, sent).forEach(id -> assertEquals(Outcome.UNKNOWN, outcome(id)));
    called.subList(sent, called.size()).forEach(id -> assertEquals(Outcome.COMPLETED, outcome(id)));
  }

  @Test
  void slowResponsesDoNotDelayFurtherClaims() {
    createBurst();
    advanceTo(Duration.ofMillis(900));
    assertEquals(BURST, called.size());
  }

  @Test
  void aCallInFlightIsNotRepeatedAfterItsJobHasBecomeAtMostOnce() {
    submit(JobSamples.once("job", DUE));
    advanceTo(Duration.ofMillis(100));
    submit(
        new JobCommand.ReplaceJob(
            JobSamples.atMostOnce("job", DUE), cluster.now(), List.of(), List.of(), List.of()));
    advanceTo(Duration.ofMillis(200));
    failOver();
    assertEquals(List.of("job"), called);
    assertEquals(Outcome.UNKNOWN, outcome("job"));
  }
}
