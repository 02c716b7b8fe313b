package io.scheduleddb.testkit.monitoring;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A real Prometheus as a child process.
public final class PrometheusProcess implements AutoCloseable {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(30);

  private final Process process;
  private final ApiClient api;
  private final Path log;

  private PrometheusProcess(Process process, String url, Path log) {
    this.process = process;
    this.api = new ApiClient(url);
    this.log = log;
  }

  /// Starts Prometheus with its data in `folder`, and waits until it responds.
  public static PrometheusProcess start(Path folder, PrometheusTestConfig config)
      throws IOException, InterruptedException {
    NodePlace place = NodePlace.onLoopback("prometheus");
    Path file = config.write(folder, place.httpAddress());
    Path log = folder.resolve("prometheus.log");
    ProcessBuilder builder =
        new ProcessBuilder(
            ExternalProgram.PROMETHEUS.command(),
            "--config.file=" + file,
            "--storage.tsdb.path=" + folder.resolve("data"),
            "--web.listen-address=" + place.httpAddress(),
            "--log.level=warn");
    builder.redirectErrorStream(true).redirectOutput(log.toFile());
    PrometheusProcess prometheus = new PrometheusProcess(builder.start(), place.url(), log);
    try {
      Await.within(WAIT_TIMEOUT)
          .until("Prometheus is ready", prometheus::isReady, () -> MonitoringFiles.text(log));
    } catch (RuntimeException e) {
      prometheus.close();
      throw e;
    }
    return prometheus;
  }

  private boolean isReady() throws InterruptedException {
    try {
      return api.get("/-/ready").isOk();
    } catch (IOException e) {
      return false;
    }
  }

  /// Evaluates an instant query and returns the labels and value of each series.
  public List<Map<String, @Nullable Object>> query(String expression)
      throws IOException, InterruptedException {
    String text = URLEncoder.encode(expression, StandardCharsets.UTF_8);
    Response response = api.get("/api/v1/query?query=" + text);
    if (!response.isOk()) {
      throw new IllegalArgumentException(expression + ": " + response.body());
    }
    return Json.objects(Json.child(response.json(), "data"), "result");
  }

  /// Returns the active alerts from Prometheus's API.
  public List<Map<String, @Nullable Object>> alerts() throws IOException, InterruptedException {
    return Json.objects(Json.child(api.get("/api/v1/alerts").json(), "data"), "alerts");
  }

  /// Returns the names of the firing alerts.
  public Set<String> firing() throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>();
    for (Map<String, @Nullable Object> alert : alerts()) {
      names.add(String.valueOf(Json.text(Json.child(alert, "labels"), "alertname")));
    }
    return names;
  }

  /// Returns the process's output, which contains only warnings and errors.
  public String output() {
    return MonitoringFiles.text(log);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    api.close();
  }
}
