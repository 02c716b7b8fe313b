package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Catching up doesn't flood receivers, and on-time calls don't wait for the backlog. The outage
/// lasts from 1 s to 601 s, and one job is due in each second from 2 s on.
@Tag("extended")
class CatchUpTest {
  private static final int LEFT = 400;
  private static final Policies SKIP =
      new Policies(Misfire.SKIP, Overlap.SKIP, Guarantee.AT_LEAST_ONCE);

  @TempDir Path directory;

  private Simulation afterTheOutage(Simulation.Limits limits) {
    Simulation simulation = new Simulation(directory, 1, limits);
    simulation.advance(Duration.ofSeconds(1));
    for (int i = 0; i < LEFT; i++) {
      simulation.apply(JobSamples.once("left" + i, in(2 + i)));
    }
    for (int i = 0; i < 40; i++) {
      simulation.apply(JobSamples.once("on-time" + i, in(603 + i)));
    }
    simulation.sleep(Duration.ofSeconds(600));
    simulation.crash();
    return simulation;
  }

  private static Simulation.Limits limits(int inFlight, int perHost, int rate) {
    return new Simulation.Limits(Duration.ofSeconds(10), inFlight, perHost, rate);
  }

  private static void assertPunctual(Simulation simulation) {
    for (int i = 0; i < 40; i++) {
      assertEquals(List.of(in(603 + i)), simulation.arrivals("on-time" + i));
    }
  }

  @Test
  void deliversTheBacklogAtTheCatchUpRate() {
    try (Simulation simulation = afterTheOutage(limits(1024, 128, 10))) {
      simulation.advance(Duration.ofSeconds(50));
      Map<Long, Integer> starts = new HashMap<>();
      for (int i = 0; i < LEFT; i++) {
        long second = simulation.arrivals("left" + i).getFirst().getEpochSecond();
        starts.merge(second, 1, Integer::sum);
        assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("left" + i));
      }
      assertTrue(starts.values().stream().allMatch(count -> count <= 11), starts.toString());
      assertTrue(simulation.arrivals("left0").getFirst().isBefore(in(602)));
      assertTrue(simulation.arrivals("left399").getFirst().isAfter(in(639)));
      assertPunctual(simulation);
    }
  }

  /// Eight concurrent calls take a second each. At most four of them may be ten seconds late or
  /// more.
  @Test
  void aBurstDoesNotSlowDownWhenItBecomesLate() {
    try (Simulation simulation = new Simulation(directory, 1, limits(8, 8, 1))) {
      simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(1));
      simulation.advance(Duration.ofSeconds(1));
      for (int i = 0; i < 200; i++) {
        simulation.apply(JobSamples.once("burst" + i, in(2)));
      }
      simulation.advance(Duration.ofSeconds(60));
      for (int i = 0; i < 200; i++) {
        assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("burst" + i));
      }
    }
  }

  @Test
  void hangingBacklogCallsLeaveHalfTheCapacityForOnTimeCalls() {
    for (int[] limit : new int[][] {{4, 128}, {1024, 4}}) {
      try (Simulation simulation = afterTheOutage(limits(limit[0], limit[1], 500))) {
        simulation.receiver = CatchUpTest::hangsWhenLate;
        simulation.advance(Duration.ofSeconds(50));
        int started = 0;
        for (int i = 0; i < LEFT; i++) {
          started += simulation.arrivals("left" + i).size();
        }
        assertEquals(2, started);
        assertPunctual(simulation);
        simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofMillis(3));
        simulation.crash();
        simulation.advance(Duration.ofSeconds(50));
        for (int i = 0; i < LEFT; i++) {
          assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes("left" + i));
        }
      }
      directory = directory.resolve("again");
      assertTrue(directory.toFile().mkdir());
    }
  }

  private static SimulatedCallSender.Response hangsWhenLate(CallSender.Delivery delivery) {
    boolean late = delivery.job().value().startsWith("left");
    return late ? null : new SimulatedCallSender.Response(200, Duration.ofMillis(3));
  }

  @Test
  void recordingMissedExecutionsDoesNotSaturateTheLog() {
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (int i = 0; i < 5_000; i++) {
        Schedule once = new Schedule.Once(in(5));
        simulation.post(JobSamples.create("m" + i, once, in(5), SKIP, Bounds.NONE));
      }
      simulation.applyLog();
      simulation.sleep(Duration.ofSeconds(60));
      simulation.crash();
      simulation.logBehavior = () -> new Simulation.LogBehavior(true, true, Duration.ofMillis(100));
      int most = 0;
      for (int i = 0; i < 200; i++) {
        simulation.advance(Duration.ofMillis(10));
        most = Math.max(most, simulation.unanswered());
      }
      assertTrue(most > 1_000 && most < 1_300, "on their way: " + most);
      for (int i = 0; i < 5_000; i++) {
        assertEquals(List.of(Outcome.MISSED), simulation.outcomes("m" + i));
      }
    }
  }

  @Test
  void aBacklogEntryCanBeCancelled() {
    try (Simulation simulation = afterTheOutage(limits(1024, 128, 1))) {
      simulation.advance(Duration.ofMillis(1_500));
      Instant before = simulation.now();
      simulation.apply(new JobCommand.CancelJob(new JobId("left300"), null, List.of()));
      simulation.depose();
      simulation.advance(Duration.ofSeconds(500));
      assertEquals(List.of(), simulation.arrivals("left300"));
      assertEquals(in(302), simulation.history("left300").getFirst().due());
      assertTrue(simulation.history("left300").getFirst().recordedAt().equals(before));
      assertEquals(1, simulation.arrivals("left399").size());
      assertPunctual(simulation);
    }
  }

  /// Setting the clock back can move a waiting entry into the future.
  @Test
  void startsNothingBeforeItsInstantWhenTheClockIsSetBack() {
    try (Simulation simulation = new Simulation(directory, 1, limits(64, 64, 1))) {
      simulation.advance(Duration.ofSeconds(1));
      for (int i = 0; i < 8; i++) {
        simulation.apply(JobSamples.once("left" + i, in(20 + i)));
      }
      simulation.sleep(Duration.ofSeconds(45));
      simulation.crash();
      simulation.advance(Duration.ofSeconds(2));
      simulation.sleep(Duration.between(simulation.now(), in(15)));
      simulation.advance(Duration.ofSeconds(30));
      for (int i = 4; i < 8; i++) {
        Instant start = simulation.arrivals("left" + i).getFirst();
        assertTrue(!start.isBefore(in(20 + i)), i + " at " + start);
      }
    }
  }

  @Test
  void aBacklogThatExceedsTheBufferDoesNotSpillThatOfAnotherNamespace() {
    Simulation.Limits limits = new Simulation.Limits(Duration.ofSeconds(10), 16, 4, 500, 40);
    try (Simulation simulation = new Simulation(directory, 1, limits)) {
      simulation.advance(Duration.ofSeconds(1));
      Quota hourly = new Quota(0, null, new Queue.Rate(1, Duration.ofHours(1)), 0);
      simulation.apply(new NamespaceCommand.PutNamespace(new NamespaceName("team"), hourly));
      for (int i = 0; i < 100; i++) {
        simulation.apply(JobSamples.once("team/job" + i, in(-60)));
      }
      simulation.advance(Duration.ofSeconds(1));
      for (int i = 0; i < 100; i++) {
        simulation.apply(JobSamples.once("job" + i, in(-60)));
      }
      simulation.advance(Duration.ofSeconds(10));
      assertEquals(101, simulation.deliveries().size());
    }
  }

  static Stream<Quota> callQuotas() {
    Queue.Rate hourly = new Queue.Rate(1, Duration.ofHours(1));
    return Stream.of(new Quota(0, null, hourly, 0), new Quota(0, null, null, 1));
  }

  /// The limited namespace has overdue jobs for enough hosts to take every catch-up permit.
  @ParameterizedTest
  @MethodSource("callQuotas")
  void aBacklogThatWaitsForItsQuotaDoesNotBlockOtherNamespaces(Quota quota) {
    try (Simulation simulation = new Simulation(directory, 1, limits(16, 4, 500))) {
      simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(20));
      simulation.advance(Duration.ofSeconds(1));
      simulation.apply(new NamespaceCommand.PutNamespace(new NamespaceName("team"), quota));
      for (int i = 0; i < 50; i++) {
        simulation.apply(JobSamples.once("team/job" + i, in(-60), "http://host" + i % 10 + "/"));
      }
      simulation.advance(Duration.ofSeconds(1));
      simulation.apply(JobSamples.once("same-host", in(-60), "http://host1/"));
      simulation.apply(JobSamples.once("other-host", in(-60), "http://elsewhere/"));
      simulation.advance(Duration.ofSeconds(1));
      assertEquals(1, simulation.arrivals("same-host").size());
      assertEquals(1, simulation.arrivals("other-host").size());
      assertEquals(3, simulation.deliveries().size());
    }
  }
}
