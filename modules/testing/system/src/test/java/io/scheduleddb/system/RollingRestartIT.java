package io.scheduleddb.system;

import static io.scheduleddb.system.Clusters.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import io.scheduleddb.testkit.trial.TrialReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Restarts each node with the same name at a new address, last node first, as Kubernetes updates a
/// StatefulSet. Meanwhile, clients send requests to all nodes.
@Timeout(3600)
class RollingRestartIT {
  /// The misfire threshold. The actual speed of a leadership transfer depends on the machine.
  private static final Duration LATE = Duration.ofSeconds(10);

  /// The maximum wait of a client that retries once, on an idle machine.
  private static final Duration WAIT = Duration.ofSeconds(2);

  private static final Pattern WARNING = Pattern.compile("^\\S+ (warn|error) ");

  /// Warnings about this test's settings, and about pauses on an overloaded machine.
  private static final Pattern UNRELATED =
      Pattern.compile("no API keys|Unexpected long sleep|JvmPauseMonitor");

  /// The messages that every restart causes unless peers know that the shutdown is planned.
  private static final Pattern ROUTINE = Pattern.compile("CLOSING|Failed to resolve name");

  @TempDir private Path folder;

  @Test
  void everyRequestSucceedsWithinOneRetryAndNoExecutionIsMissed() throws Exception {
    int rolls = Clusters.soak("rolls", 1);
    Duration cached = Duration.ofSeconds(Clusters.soak("names.seconds", 8));
    try (RelocatableCluster relocatable = new RelocatableCluster(folder, 3, cached)) {
      relocatable.cluster.form(WAIT_TIMEOUT);
      try (Trial trial =
          new Trial(relocatable.cluster, Clusters.load().withoutAvoiding()).start()) {
        for (int round = 0; round < rolls; round++) {
          // By default the second node leads, so it transfers leadership just after the third has
          // moved.
          Clusters.lead(relocatable.cluster, relocatable.cluster.node(1 + (round + 1) % 3));
          for (ServerProcess node : relocatable.cluster.nodes().reversed()) {
            Clusters.restart(relocatable.cluster, trial, node, () -> relocatable.move(node));
          }
        }
        TrialReport report = Clusters.assertAllServed(trial);
        assertTrue(report.latest().compareTo(LATE) <= 0, report::text);
        boolean soon = report.failures().longest().compareTo(WAIT) <= 0;
        assertTrue(soon || !Clusters.isStrict(), report::text);
      }
      Set<String> members =
          Objects.requireNonNull(NodeStatus.of(relocatable.cluster.node(1).api())).memberNodes();
      assertEquals(Set.of("n1", "n2", "n3"), members);
      List<String> warnings = warnings(relocatable.cluster.nodes());
      assertEquals(List.of(), warnings.stream().filter(ROUTINE.asPredicate()).toList());
      // On an overloaded machine, timeouts and reconnects can still cause other warnings.
      assertTrue(warnings.isEmpty() || !Clusters.isStrict(), warnings::toString);

      replaceWithAnEmptyVolume(relocatable);
    }
  }

  /// The others trust the address that the first node has just announced for longer than
  /// `WAIT_TIMEOUT`. Its replacement isn't a member yet, so it can't announce its own.
  private static void replaceWithAnEmptyVolume(RelocatableCluster relocatable) throws Exception {
    ServerCluster cluster = relocatable.cluster;
    ServerProcess replaced = cluster.node(1);
    Clusters.lead(cluster, cluster.node(2));
    replaced.kill();
    // A crash, unlike a shutdown, is still a warning of the leader, which an election can change.
    Await.within(WAIT_TIMEOUT)
        .until(
            "a warning mentions n1",
            () ->
                warnings(cluster.others(replaced)).stream().anyMatch(line -> line.contains("n1~")),
            cluster::describe);
    replaced.wipe();
    relocatable.move(replaced);
    replaced.start();
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());

    Clusters.lead(cluster, replaced);
    for (ServerProcess node : cluster.nodes()) {
      Clusters.create(node, "through-" + node.node());
    }
  }

  private static List<String> warnings(List<ServerProcess> nodes) {
    return nodes.stream()
        .flatMap(node -> node.output().lines())
        .filter(WARNING.asPredicate())
        .filter(UNRELATED.asPredicate().negate())
        .toList();
  }
}
