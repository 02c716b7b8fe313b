package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The values of `Scheduled-Fence`. `FenceIncreases` checks failovers and shared calls.
class FenceHeaderTest {
  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver =
        call -> new Response(call.attempt() < 3 ? 503 : 200, Duration.ofMillis(3));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private List<Long> sent() {
    return simulation.deliveries().stream().map(Delivery::fence).toList();
  }

  private List<Long> recorded(String id) {
    return simulation.history(id).getFirst().attempts().stream().map(Attempt::fence).toList();
  }

  private void assertIncreasing(int calls) {
    assertEquals(calls, sent().size());
    assertEquals(sent().stream().distinct().sorted().toList(), sent());
  }

  @Test
  void eachRetryAfterAnOutageHasAHigherFenceAndTheHistoryShowsIt() {
    simulation.apply(JobSamples.once("a", in(5)));
    simulation.sleep(Duration.ofMinutes(1));
    simulation.crash();
    simulation.advance(Duration.ofSeconds(30));

    assertIncreasing(3);
    assertEquals(sent(), recorded("a"));
  }

  @Test
  void eachHolderOfAConcurrencyKeyHasAHigherFence() {
    for (String id : List.of("a", "b", "c")) {
      simulation.apply(
          JobSamples.in(new QueuePlacement(null, 5, "key"), JobSamples.once(id, in(1))));
    }
    simulation.advance(Duration.ofMinutes(1));

    assertIncreasing(9);
  }
}
