package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests clients that stall during a long transfer.
@Timeout(60)
@Tag("extended")
final class StalledClientTest {
  private static final String HEADERS =
      " HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer " + RunningServer.TOKEN + "\r\n";

  /// Far more than a connection's buffers can hold.
  private static final int LARGE = 64 << 20;

  private final RunningServer server = RunningServer.withShortReadTimeout();

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void losesItsBackupOrSnapshotWhenItStopsReading() throws Exception {
    server.cluster.snapshot = new byte[LARGE];
    for (String path : List.of("/backup", "/cluster/snapshot")) {
      try (Socket socket = RawHttp.connect(server.rest.port())) {
        RawHttp.send(socket, "GET " + path + HEADERS + "\r\n");
        assertTrue(RawHttp.head(socket).startsWith("HTTP/1.1 200"));
        server.cluster.awaitClosedCopy(path);
      }
    }
  }
}
