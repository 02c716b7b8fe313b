package io.scheduleddb.manifests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.NodePlace;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Runs the script of `components/alertmanager` with the real Alertmanager, and local receivers.
class AlertmanagerTest {
  private static final String SCRIPT =
      Kustomize.K8S.resolve("helm/scheduled-db/alertmanager/alerts.sh").toString();

  @TempDir private Path folder;
  private final Map<String, Manifest> bodies = new ConcurrentHashMap<>();
  private final List<Process> running = new ArrayList<>();
  private final int port = NodePlace.freePort();
  private HttpServer receivers;

  @BeforeEach
  void preparePod() throws IOException {
    String missing =
        ExternalProgram.missing(ExternalProgram.PROMETHEUS_ALERTMANAGER, ExternalProgram.CURL);
    Assumptions.assumeTrue(missing == null, missing);
    Files.createDirectory(folder.resolve("secret"));
    install("alertmanager", "exec prometheus-alertmanager \"$@\"");
    install("wget", "exec curl --silent --fail \"$2\"");
    receivers = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receivers.createContext("/", this::receive);
    receivers.start();
  }

  @AfterEach
  void stop() {
    running.forEach(process -> process.destroyForcibly().onExit().join());
    if (receivers != null) {
      receivers.stop(0);
    }
  }

  @Test
  void theTestAlertReachesEveryReceiver() throws Exception {
    store("SLACK_WEBHOOK_URL", url("/slack") + "\n");
    store("WEBHOOK_URL", url("/hook?token=it's&a=$b#c"));
    store("PAGERDUTY_ROUTING_KEY", "0123");
    store("PAGERDUTY_URL", url("/pagerduty"));
    start();
    assertEquals(3, run("test").lines().filter(line -> line.contains("has accepted")).count());
    assertTrue(body("/slack").text("attachments.*.text").startsWith("*Test alert*\nAlerts of"));
    assertEquals("ScheduledDbTest", body("/hook?token=it's&a=$b").text("commonLabels.alertname"));
    Manifest event = body("/pagerduty");
    assertEquals("0123", event.text("routing_key"));
    assertEquals("critical", event.text("payload.severity"));
    assertEquals("ScheduledDbTest: Test alert", event.text("payload.summary"));
  }

  @Test
  void theTestNamesAReceiverThatRejectsTheAlert() throws Exception {
    store("SLACK_WEBHOOK_URL", url("/revoked"));
    store("WEBHOOK_URL", url("/hook"));
    start();
    String failure = assertThrows(IllegalStateException.class, () -> run("test")).getMessage();
    assertTrue(failure.contains("haven't accepted the test alert: slack."), failure);
  }

  @ParameterizedTest
  @CsvSource({
    ", , the Secret is empty",
    "SLACK_URL, http://127.0.0.1:1/hidden, unknown key SLACK_URL",
    "SLACK_WEBHOOK_URL, '', SLACK_WEBHOOK_URL must be an http or https URL",
    "WEBHOOK_URL, hidden, WEBHOOK_URL must be an http or https URL",
    "WEBHOOK_URL, 'http://127.0.0.1:1/\nhidden', WEBHOOK_URL must be an http or https URL",
    "PAGERDUTY_URL, http://127.0.0.1:1/hidden, no PAGERDUTY_ROUTING_KEY",
  })
  void anInvalidSecretIsRejectedWithoutPrintingIt(String key, String value, String expected)
      throws IOException {
    if (key != null) {
      store(key, value);
    }
    install("alertmanager", "exit 0");
    String failure = assertThrows(IllegalStateException.class, () -> run("run")).getMessage();
    assertTrue(failure.contains(expected), failure);
    assertFalse(failure.contains("hidden"), failure);
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      String target = exchange.getRequestURI().toString();
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      bodies.put(target, new Manifest(JsonParser.parseString(body).getAsJsonObject()));
      exchange.sendResponseHeaders(target.equals("/revoked") ? 403 : 200, 2);
      exchange.getResponseBody().write("ok".getBytes(UTF_8));
    }
  }

  private Manifest body(String target) {
    return Objects.requireNonNull(bodies.get(target), bodies::toString);
  }

  private String url(String target) {
    return "http://127.0.0.1:" + receivers.getAddress().getPort() + target;
  }

  private void store(String key, String value) throws IOException {
    Files.writeString(folder.resolve("secret").resolve(key), value);
  }

  private void install(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    assertTrue(file.toFile().setExecutable(true));
  }

  private Map<String, String> environment() {
    return Map.of(
        "PATH",
        folder + ":" + System.getenv("PATH"),
        "ALERTS_SECRET_DIR",
        folder.resolve("secret").toString(),
        "ALERTS_WORK_DIR",
        folder.toString(),
        "ALERTS_ADDRESS",
        "127.0.0.1:" + port);
  }

  private String run(String action) {
    return Shell.run(folder, environment(), "sh", SCRIPT, action);
  }

  private void start() throws Exception {
    Path log = folder.resolve("pod.log");
    ProcessBuilder builder = new ProcessBuilder("sh", SCRIPT, "run").redirectErrorStream(true);
    builder.environment().putAll(environment());
    running.add(builder.redirectOutput(log.toFile()).start());
    Await.within(Duration.ofMinutes(1))
        .until(
            "Alertmanager listens",
            () -> Files.readString(log).contains("Listening on"),
            () -> Shell.run(folder, "tail", "pod.log"));
  }
}
