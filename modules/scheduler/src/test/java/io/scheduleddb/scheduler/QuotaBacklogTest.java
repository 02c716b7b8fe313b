package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.NamespaceCommand;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A namespace's quota holds back more calls than fit in memory, and is then raised or removed.
class QuotaBacklogTest {
  private static final NamespaceName TEAM = new NamespaceName("team");
  private static final int JOBS = 400;
  private static final int BUFFERED = 40;
  private static final Quota HOURLY = new Quota(0, null, new Queue.Rate(1, Duration.ofHours(1)), 0);
  private static final Quota SERIAL = new Quota(0, null, null, 1);
  private static final Quota RAISED = new Quota(0, null, null, 50);

  @TempDir Path directory;

  static Stream<Arguments> changes() {
    return Stream.of(HOURLY, SERIAL)
        .flatMap(before -> Stream.of(Quota.NONE, RAISED).map(after -> Arguments.of(before, after)));
  }

  @ParameterizedTest
  @MethodSource("changes")
  @Tag("extended")
  void theWholeBacklogIsDeliveredOnce(Quota before, Quota after) {
    var limits = new Simulation.Limits(Duration.ofSeconds(10), 64, 32, 500, BUFFERED);
    try (var simulation = new Simulation(directory, 1, limits)) {
      simulation.receiver = _ -> new Response(200, Duration.ofSeconds(1));
      simulation.advance(Duration.ofSeconds(1));
      simulation.apply(new NamespaceCommand.PutNamespace(TEAM, before));
      ids().forEach(id -> simulation.post(JobSamples.once(id, in(5))));
      simulation.applyLog();
      simulation.advance(Duration.ofSeconds(8));
      assertTrue(ids().filter(id -> simulation.arrivals(id).isEmpty()).count() > JOBS - 10);

      simulation.apply(new NamespaceCommand.PutNamespace(TEAM, after));
      simulation.advance(Duration.ofSeconds(90));

      ids()
          .forEach(id -> {
            assertEquals(List.of(Outcome.COMPLETED), simulation.outcomes(id), id);
            assertEquals(1, simulation.arrivals(id).size(), id);
          });
    }
  }

  private static Stream<String> ids() {
    return IntStream.range(0, JOBS).mapToObj(i -> TEAM.qualify("job" + i));
  }
}
