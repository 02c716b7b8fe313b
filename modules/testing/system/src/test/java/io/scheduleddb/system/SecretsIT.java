package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Collector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Searches all files and output of a busy node for a secret.
@Timeout(180)
class SecretsIT {
  private static final String SECRET = "planted-4711-Zaunkoenig";

  @TempDir private Path folder;
  private final List<String> calls = new CopyOnWriteArrayList<>();

  /// Starts a receiver that echoes each request and fails every second one.
  private HttpServer echo() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::respond);
    server.start();
    return server;
  }

  private void respond(HttpExchange exchange) throws IOException {
    String got = exchange.getRequestURI() + " " + exchange.getRequestHeaders().entrySet();
    calls.add(got);
    byte[] body = got.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(calls.size() % 2 == 0 ? 200 : 500, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Test
  void aSecretAppearsOnlyInCalls() throws Exception {
    Path key = Files.writeString(folder.resolve("secrets.key"), "0123456789abcdef".repeat(4));
    HttpServer receiver = echo();
    try (Collector collector = new Collector();
        ServerProcess node =
            ServerProcess.started(
                IMAGE,
                folder,
                Map.of(
                    "SECRETS_KEY_FILE",
                    key.toString(),
                    "TOKEN_AUDIENCES",
                    "billing=pay",
                    "LOG_LEVEL",
                    "debug",
                    "SLOT_GAP",
                    "1s",
                    "OTEL_EXPORTER_OTLP_ENDPOINT",
                    collector.url()))) {
      node.awaitHealthy(WAIT_TIMEOUT);
      String value = "{\"value\":\"" + SECRET + "\"}";
      assertEquals(201, node.api().send("PUT", "/secrets/billing", value, Map.of()).status());
      String job =
          "{\"id\":\"often\",\"interval\":\"PT1S\",\"webhook_url\":\"http://127.0.0.1:%d/bot{secret:billing}\","
                  .formatted(receiver.getAddress().getPort())
              + "\"webhook_headers\":{\"Authorization\":\"Bearer {secret:billing}\"}}";
      assertEquals(
          403,
          node.api()
              .post("/jobs", job.replaceFirst("\\{", "{\"oidc_audience\":\"pay\","))
              .status());
      assertEquals(201, node.api().post("/jobs", job).status());
      Await.LONG.until(
          "six calls and a deliver span have arrived",
          () -> calls.size() >= 6 && !collector.spans("deliver").isEmpty());
      assertTrue(calls.getFirst().contains("/bot" + SECRET), calls.getFirst());
      assertTrue(calls.getFirst().contains("Bearer " + SECRET), calls.getFirst());
      Path backup = folder.resolve("backup.db");
      assertEquals(0, node.run(WAIT_TIMEOUT, "backup", "--output", backup.toString()));
      String history = node.api().get("/jobs/often/executions").body();
      assertTrue(history.contains("/bot***"), history);
      for (String path :
          List.of("/jobs", "/jobs/often", "/jobs/often/explain?at=0", "/metrics", "/secrets")) {
        assertFalse(node.api().get(path).body().contains(SECRET), path);
      }
      assertFalse(history.contains(SECRET), history);
      assertFalse(collector.spans().toString().contains(SECRET));
    } finally {
      receiver.stop(0);
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertFalse(
            Files.readString(file, StandardCharsets.ISO_8859_1).contains(SECRET), file.toString());
      }
    }
  }
}
