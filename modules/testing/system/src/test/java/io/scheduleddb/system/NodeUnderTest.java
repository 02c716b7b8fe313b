package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// A node of the image with a receiver and a client, for fault injection tests.
final class NodeUnderTest implements AutoCloseable {
  static final Path IMAGE = Path.of(System.getProperty(ServerProcess.IMAGE));
  static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  final Receiver receiver = new Receiver();
  final ServerProcess node;
  final ApiClient api;

  NodeUnderTest(Path folder) throws Exception {
    this(folder, Map.of());
  }

  NodeUnderTest(Path folder, Map<String, String> extraSettings) throws Exception {
    Map<String, String> settings =
        new HashMap<>(Map.of("SLOT_GAP", "1s", "SHUTDOWN_TIMEOUT", "1s"));
    settings.putAll(extraSettings);
    node = ServerProcess.started(IMAGE, folder, settings);
    api = new ApiClient(node.awaitHealthy(WAIT_TIMEOUT).url());
  }

  /// Creates a one-time job. `when` is its `delay` or `timestamp` field.
  void create(String id, String when, String path) throws Exception {
    String job =
        "{\"id\":\"%s\",%s,\"webhook_url\":\"%s\"}".formatted(id, when, receiver.url(path));
    assertEquals(201, api.post("/jobs", job).status());
  }

  void restart() throws Exception {
    node.start();
    node.awaitHealthy(WAIT_TIMEOUT);
  }

  @Override
  public void close() {
    api.close();
    node.close();
    receiver.close();
  }
}
