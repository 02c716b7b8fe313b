package io.scheduleddb.system;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A real Alertmanager. It listens only on a free loopback port, and its gossip listener is off.
final class Alertmanager implements AutoCloseable {
  private static final Pattern LISTENING =
      Pattern.compile("Listening on\" address=(127\\.0\\.0\\.1:\\d+)");

  private final Process process;
  private final String address;
  private final ApiClient api;

  Alertmanager(Path folder) throws Exception {
    Path configuration =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n");
    Path log = folder.resolve("alertmanager.log");
    process =
        new ProcessBuilder(
                ExternalProgram.PROMETHEUS_ALERTMANAGER.command(),
                "--config.file=" + configuration,
                "--storage.path=" + folder.resolve("alertmanager"),
                "--web.listen-address=127.0.0.1:0",
                "--cluster.listen-address=")
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      address = "http://" + awaitAddress(log);
    } catch (Exception | AssertionError e) {
      process.destroyForcibly();
      throw e;
    }
    api = new ApiClient(address);
  }

  private static String awaitAddress(Path log) throws Exception {
    Matcher listening = LISTENING.matcher("");
    Await.within(Clusters.WAIT_TIMEOUT)
        .until(
            "Alertmanager logs its address",
            () -> listening.reset(Files.readString(log)).find(),
            () -> "see " + log);
    return listening.group(1);
  }

  String alertsUrl() {
    return address + "/api/v2/alerts";
  }

  /// Returns the alerts with this name that are firing.
  List<Map<String, @Nullable Object>> firing(String name) throws IOException, InterruptedException {
    String alerts = api.get("/api/v2/alerts?filter=alertname%3D" + name).body();
    return Json.objects(Json.object("{\"alerts\":" + alerts + "}"), "alerts");
  }

  @Override
  public void close() {
    api.close();
    process.destroyForcibly().onExit().join();
  }
}
