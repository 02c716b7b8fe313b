package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.cluster.TestAuthority;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Connections that would not fit in the heap neither end a node nor keep new clients out.
@Timeout(50)
class ManyConnectionsIT {
  private static final Map<String, String> HEAP = Map.of("SCHEDULED_DB_JVM_OPTIONS", "-Xmx96m");

  /// How long a busy machine may take to accept a burst. The node's own timeouts are longer.
  private static final Duration BURST_TIME = Duration.ofSeconds(15);

  private final List<Socket> sockets = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void disconnect() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void connectionsThatNeverBeginTheirTlsHandshakeAreClosed() throws Exception {
    Prerequisites.require(ExternalProgram.OPENSSL);
    Map<String, String> settings = new HashMap<>(new TestAuthority(folder).certify("node"));
    settings.putAll(HEAP);
    try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, settings)) {
      connect(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT), 1_500, "");
      assertServes(node);
    }
  }

  @Test
  void unfinishedRequestsWithThousandsOfHeadersAreClosed() throws Exception {
    String unfinished =
        IntStream.range(0, 2_500)
            .mapToObj(i -> Integer.toString(i, 36) + ":\r\n")
            .collect(Collectors.joining("", "GET /jobs HTTP/1.1\r\nHost: localhost\r\n", ""));
    String complete = "GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n";
    try (ServerProcess node = ServerProcess.started(NodeUnderTest.IMAGE, folder, HEAP)) {
      connect(node.awaitHealthy(NodeUnderTest.WAIT_TIMEOUT), 300, unfinished);
      assertServes(node);
      connect(node, 300, complete + unfinished);
      assertServes(node);
    }
  }

  /// Opens connections, and waits until the node has closed the first of them.
  private void connect(ServerProcess node, int count, String text) throws IOException {
    URI url = URI.create(node.url());
    int first = sockets.size();
    for (int i = 0; i < count; i++) {
      Socket socket = new Socket(url.getHost(), url.getPort());
      sockets.add(socket);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
    }
    try {
      // The node's own timeouts are longer than this.
      sockets.get(first).setSoTimeout(20_000);
      sockets.get(first).getInputStream().readAllBytes();
    } catch (SocketException reset) {
      // The connection is closed.
    }
  }

  private static void assertServes(ServerProcess node) throws Exception {
    assertFalse(node.output().contains("OutOfMemoryError"), node::lastOutput);
    Await.within(BURST_TIME).until("the node responds", () -> responds(node), node::lastOutput);
    assertFalse(node.output().contains(" error "), node::lastOutput);
  }

  /// Returns false if the TLS handshake timed out behind the connections that are being accepted.
  private static boolean responds(ServerProcess node) throws IOException, InterruptedException {
    try {
      assertEquals(200, node.api().get("/jobs").status());
      return true;
    } catch (HttpConnectTimeoutException _) {
      return false;
    }
  }
}
