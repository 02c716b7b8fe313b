package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.monitoring.MonitoringFiles;
import io.scheduleddb.testkit.monitoring.PrometheusProcess;
import io.scheduleddb.testkit.monitoring.PrometheusTestConfig;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the query of `examples/kubernetes-keda` on a real Prometheus that scrapes a real node.
class KedaExampleIT {
  private static final Path IMAGE =
      Path.of(System.getProperty(ServerProcess.IMAGE)).toAbsolutePath();
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void theQueryCountsTheExecutionsThatNeedAWorker() throws Exception {
    String missing = ExternalProgram.missing(ExternalProgram.PROMETHEUS);
    Assumptions.assumeTrue(missing == null, missing);
    try (ServerProcess node = ServerProcess.started(IMAGE, folder, Map.of());
        PrometheusProcess prometheus = scrape(node)) {
      node.awaitHealthy(TIMEOUT);
      String job = "{\"delay\":\"%s\",\"queue\":\"%s\",\"handler\":\"report\"}";
      post(node, "/jobs", job.formatted("1h", "idle"));
      for (String queue : List.of("reports", "busy", "busy", "busy", "paused", "paused")) {
        post(node, "/jobs", job.formatted("0s", queue));
      }
      String poll = "{\"worker\":\"w\",\"handlers\":[\"report\"],\"max\":1}";
      post(node, "/queues/busy/leases", poll);
      post(node, "/queues/paused/leases", poll);
      post(node, "/queues/paused/pause", "");

      // No worker has ever polled this queue.
      awaitResult(prometheus, "reports", List.of("1"));
      awaitResult(prometheus, "busy", List.of("3"));
      awaitResult(prometheus, "paused", List.of("1"));
      awaitResult(prometheus, "idle", List.of("0"));

      node.kill();
      awaitResult(prometheus, "reports", List.of());
    }
  }

  /// Scrapes the node under two names, because all nodes of a cluster report the same queues.
  private PrometheusProcess scrape(ServerProcess node) throws Exception {
    String address = URI.create(node.url()).getAuthority();
    List<PrometheusTestConfig.Pod> pods =
        Stream.of("first", "second")
            .map(name -> new PrometheusTestConfig.Pod(name, "prod-scheduled-db", address, "http"))
            .toList();
    return PrometheusProcess.start(
        folder.resolve("prometheus"),
        new PrometheusTestConfig(
            MonitoringFiles.fromModule(), Duration.ofSeconds(1), Map.of("scheduled-db", pods)));
  }

  private static void post(ServerProcess node, String path, String body) throws Exception {
    var response = node.api().post(path, body);
    assertTrue(response.isOk(), response.body());
  }

  private static void awaitResult(PrometheusProcess prometheus, String queue, List<String> expected)
      throws Exception {
    String query =
        Renderings.of("examples/kubernetes-keda")
            .get("ScaledObject", "report-worker")
            .text("spec.triggers.*.metadata.query")
            .replace("reports", queue)
            .replace("namespace=\"default\"", "namespace=\"here\"");
    Await.within(TIMEOUT)
        .until(
            "the query for " + queue + " returns " + expected,
            () ->
                prometheus.query(query).stream()
                    .map(series -> String.valueOf(((List<?>) series.get("value")).getLast()))
                    .toList()
                    .equals(expected),
            prometheus::output);
  }
}
