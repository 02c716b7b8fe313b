package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the worker of `examples/kubernetes-workers` against a real node.
class WorkerExampleIT {
  private static final Path IMAGE =
      Path.of(System.getProperty(ServerProcess.IMAGE)).toAbsolutePath();
  private static final String EXAMPLE = "examples/kubernetes-workers";
  private static final Path FILES = Kustomize.K8S.resolveSibling(EXAMPLE);
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder;

  @Test
  void theBacklogShowsInTheMetricsUntilTheWorkerRunsIt() throws Exception {
    Rendering example = Renderings.of(EXAMPLE);
    String queue =
        example
            .get("HorizontalPodAutoscaler", "report-worker")
            .text("spec.metrics.*.external.metric.selector.matchLabels.queue");
    String waiting = "scheduled_db_queue_waiting{queue=\"" + queue + "\",} 1";
    try (ServerProcess node =
        ServerProcess.started(IMAGE, folder, Map.of()).awaitHealthy(TIMEOUT)) {
      String job =
          "{\"id\":\"may\",\"delay\":\"0s\",\"queue\":\"%s\",\"handler\":\"report\",\"payload\":\"May\"}"
              .formatted(queue);
      assertTrue(node.api().post("/jobs", job).isOk());
      Await.within(TIMEOUT)
          .until(
              "the metrics contain " + waiting,
              () -> node.api().get("/metrics").body().contains(waiting),
              node::lastOutput);
      String metrics = node.api().get("/metrics").body();
      Pattern.compile("scheduled_db_\\w+(?=\\{)")
          .matcher(Files.readString(FILES.resolve("prometheus-adapter.yaml")))
          .results()
          .forEach(each -> assertTrue(metrics.contains("\n" + each.group()), each.group()));

      Process worker = startWorker(example.workloads().getFirst(), node.url());
      try {
        Await.within(TIMEOUT)
            .until(
                "the job completes",
                () -> "completed".equals(node.api().get("/jobs/may").json().get("status")),
                () -> Shell.run(folder, "cat", "worker.log"));
        String output = Files.readString(folder.resolve("worker.log"));
        assertTrue(output.contains("Making the report for \"May\""), output);
      } finally {
        worker.destroyForcibly().waitFor();
      }
    }
  }

  private Process startWorker(WorkloadManifest deployment, String url) throws Exception {
    List<String> command = new ArrayList<>(List.of(IMAGE.resolve("bin/scheduled-db").toString()));
    deployment
        .pod()
        .texts("containers.*.args.*")
        .forEach(each -> command.add(each.replace("/config/", FILES + "/")));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("SCHEDULED_DB_URL", url);
    return builder.redirectOutput(folder.resolve("worker.log").toFile()).start();
  }
}
