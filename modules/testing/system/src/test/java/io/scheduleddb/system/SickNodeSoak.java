package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Gives one follower, and then the leader, each [Sickness] under load; see `scripts/soak
/// sick-node`. No job may be lost, and the two healthy nodes must keep working.
@Timeout(300)
class SickNodeSoak {
  private static final Duration LENGTH = Duration.ofSeconds(Clusters.soak("sick.seconds", 30));

  /// Covers the time to notice a sick leader, and the takeover after it.
  private static final double MAX_GAP_SECONDS = 20;

  private static final Map<ServerProcess, SmallDisk> DISKS = new HashMap<>();
  private static ServerCluster cluster;
  @TempDir private static Path folder;

  @BeforeAll
  static void start() throws Exception {
    Prerequisites.require(ExternalProgram.STRACE);
    cluster = Clusters.inNamespaces(folder, 3);
    for (ServerProcess node : cluster.nodes()) {
      DISKS.put(node, SmallDisk.mount(node.data(), 512));
    }
    cluster.form(Clusters.WAIT_TIMEOUT.multipliedBy(3));
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
    DISKS.values().forEach(SmallDisk::close);
  }

  @ParameterizedTest
  @EnumSource
  void aSickFollowerLosesAndStopsNothing(Sickness sickness) throws Exception {
    run("follower", cluster.others(leader()).getFirst(), sickness);
  }

  @ParameterizedTest
  @EnumSource
  void aSickLeaderLosesAndStopsNothing(Sickness sickness) throws Exception {
    run("leader", leader(), sickness);
  }

  private static ServerProcess leader() throws InterruptedException {
    return cluster.awaitAgreed(Clusters.WAIT_TIMEOUT, cluster.nodes());
  }

  private static void run(String role, ServerProcess sick, Sickness sickness) throws Exception {
    try (PinnedLoad load = new PinnedLoad(cluster)) {
      Await.LONG.until("jobs run", () -> load.called.size() > 5 && load.leased.size() > 5);
      long start = System.nanoTime();
      sickness.afflict(sick, DISKS.get(sick), (NamespaceNetwork) cluster.network(), LENGTH);
      load.stopProducing();
      boolean hasExited = !sick.isRunning();
      if (hasExited) {
        sick.start();
      }
      List<Long> creates =
          load.created.entrySet().stream()
              .filter(each -> !each.getKey().startsWith(sick.node()))
              .map(Map.Entry::getValue)
              .toList();
      List<Double> gaps =
          Stream.of(creates, load.leased.values(), load.called.values())
              .map(times -> longestGapSeconds(times, start))
              .toList();
      System.out.printf(
          Locale.ROOT,
          "sick %s, %s: %d creates on healthy nodes; longest gaps of creates, leases and calls: %s s%s%n",
          role,
          sickness,
          creates.size(),
          gaps,
          hasExited ? "; exited" : "");
      Await.LONG.untilEquals("the jobs that haven't run", List.of(), load::missing);
      Await.LONG.until("the node is ready again", () -> sick.responses("/health/ready"));
      assertEquals(Set.of(), load.leasedTwice);
      assertTrue(Collections.max(gaps) < MAX_GAP_SECONDS, cluster::describe);
    }
  }

  private static double longestGapSeconds(Collection<Long> nanos, long start) {
    long[] times =
        LongStream.concat(
                LongStream.of(0, LENGTH.toNanos()),
                nanos.stream().mapToLong(each -> Math.clamp(each - start, 0, LENGTH.toNanos())))
            .sorted()
            .toArray();
    long longest =
        IntStream.range(1, times.length)
            .mapToLong(i -> times[i] - times[i - 1])
            .max()
            .orElseThrow();
    return Math.round(longest / 1e8) / 10.0;
  }
}
