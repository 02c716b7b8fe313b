package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.Trial;
import io.scheduleddb.testkit.trial.TrialReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/// Helpers for cluster tests. The tests are short by default, and `scripts/soak` extends them
/// through system properties.
final class Clusters {
  static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  /// The fields of a job that is due in an hour, and so doesn't change during a test.
  static final String LATER = "\"delay\":\"1h\",\"webhook_url\":\"http://127.0.0.1:9/\"";

  /// The JVM options of nodes that serve only a few requests. Compiling early would cost them more
  /// than it saves.
  private static final String JVM_OPTIONS =
      "-Xmx96m -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=3";

  /// The JVM options of nodes under continuous load. They run for less than a minute, so they use
  /// only the C1 compiler, and use it early, which saves a fifth of their CPU time.
  static final String LOAD_JVM_OPTIONS =
      "-Xmx96m -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.15";

  private static final Map<String, String> LOAD =
      Map.of("SCHEDULED_DB_JVM_OPTIONS", LOAD_JVM_OPTIONS);

  /// The clients' request rate. A regular run shares the CPUs between two clusters, and at the rate
  /// of a soak run a restarted node takes several times as long to catch up.
  private static final int PER_SECOND = isStrict() ? 60 : 20;

  private Clusters() {}

  /// Creates a cluster on the loopback address without starting it.
  static ServerCluster loopback(Path folder, int size) {
    return new ServerCluster(options(folder, Map.of()), Network.loopback(), size);
  }

  /// Like [#loopback], for a test that keeps the cluster under load.
  static ServerCluster forLoad(Path folder, int size) {
    return new ServerCluster(options(folder, LOAD), Network.loopback(), size);
  }

  /// Like [#forLoad], in network namespaces. If namespaces are unavailable, the test is skipped,
  /// except in a run that requires its measurements.
  static ServerCluster inNamespaces(Path folder, int size) {
    return inNamespaces(folder, size, LOAD);
  }

  /// Creates a cluster in network namespaces, with these settings on all nodes.
  static ServerCluster inNamespaces(Path folder, int size, Map<String, String> settings) {
    String missing = NamespaceNetwork.missing();
    String unable = "partitions are not tested here: " + missing;
    assertTrue(missing == null || !isStrict(), unable);
    Assumptions.assumeTrue(missing == null, unable);
    return new ServerCluster(options(folder, settings), NamespaceNetwork.open(), size);
  }

  static ServerCluster.Options options(Path folder, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.putIfAbsent("SCHEDULED_DB_JVM_OPTIONS", JVM_OPTIONS);
    return new ServerCluster.Options(NodeUnderTest.IMAGE.toAbsolutePath(), folder, all);
  }

  /// Creates a loopback cluster that keeps its leader on a busy machine, without starting it. Use
  /// it for tests that count calls or depend on the leader's identity.
  static ServerCluster withSteadyLeader(Path folder, int size, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("ELECTION_TIMEOUT", "3s");
    return new ServerCluster(options(folder, all), Network.loopback(), size);
  }

  /// Returns the system property `soak.<name>`, or `inShort` if it isn't set.
  static int soak(String name, int inShort) {
    return Integer.getInteger("soak." + name, inShort);
  }

  /// Returns whether to enforce the documented time limits, which a busy machine would exceed.
  static boolean isStrict() {
    return Boolean.getBoolean("soak.strict");
  }

  /// Starts clients against a ready cluster.
  static Trial trial(ServerCluster cluster) {
    return new Trial(cluster, load()).start();
  }

  static Trial.Options load() {
    return Trial.Options.standard(PER_SECOND, System.nanoTime());
  }

  /// Finishes a trial and asserts that no guarantee was violated.
  static TrialReport assertGuaranteesHeld(Trial trial) throws Exception {
    TrialReport report = trial.finish();
    System.out.println(report.text());
    assertTrue(report.violations().isEmpty(), report::text);
    return report;
  }

  /// Like [#assertGuaranteesHeld], and also asserts that every request was served within one retry.
  static TrialReport assertAllServed(Trial trial) throws Exception {
    TrialReport report = assertGuaranteesHeld(trial);
    assertEquals(0, report.failures().unserved(), report::text);
    return report;
  }

  /// Performs one step of a rolling restart and waits until all nodes are ready again.
  ///
  /// @param change runs while the node is down
  static void restart(ServerCluster cluster, Trial trial, ServerProcess node, Trial.Harm change)
      throws Exception {
    Await.pause(Duration.ofSeconds(1));
    trial.harm(
        Fault.Kind.STOP, node, () -> assertEquals(0, node.terminate(WAIT_TIMEOUT), node.output()));
    change.run();
    node.start();
    cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes());
  }

  /// Transfers leadership to a node and waits until all nodes agree. On a busy machine, the node
  /// can miss its heartbeats and lose the next election, so only a strict run has a single attempt.
  static void lead(ServerCluster cluster, ServerProcess node) throws Exception {
    int attempts = isStrict() ? 1 : 3;
    for (int attempt = 0; attempt < attempts; attempt++) {
      Response response = new Operator(node.api()).lead(node.node());
      assertEquals(200, response.status(), response.body());
      if (cluster.awaitAgreed(WAIT_TIMEOUT, cluster.nodes()) == node) {
        return;
      }
    }
    fail(node.node() + " lost leadership after every transfer:\n" + cluster.describe());
  }

  /// Creates a job through a node.
  static Response create(ServerProcess node, String id) throws Exception {
    Response response = node.api().post("/jobs", "{\"id\":\"" + id + "\"," + LATER + "}");
    assertEquals(201, response.status(), response.body());
    return response;
  }
}
