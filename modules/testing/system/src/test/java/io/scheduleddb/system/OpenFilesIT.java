package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A node with a low limit on open files.
@Timeout(120)
class OpenFilesIT {
  private static final int FILES = 300;

  @TempDir private Path folder;

  @Test
  void survivesMoreConnectionsThanItHasFileDescriptors() throws Exception {
    try (ServerProcess node = new ServerProcess(NodeUnderTest.IMAGE, folder, place(), Map.of())) {
      node.start().awaitHealthy(NodeUnderTest.WAIT_TIMEOUT);
      flood(node.place());
      Await.within(NodeUnderTest.WAIT_TIMEOUT)
          .until("the node is ready", () -> node.responses("/health/ready"), node::output);
      assertTrue(node.output().contains("event=few-files limit=" + FILES), node::output);
      // For a moment no file can be opened at all, which permanently stops the listener.
      allow(3, node);
      Await.within(NodeUnderTest.WAIT_TIMEOUT)
          .until(
              "the node stops serving new connections",
              () -> !isServed(node.place()),
              node::output);
      allow(FILES, node);
      assertEquals(70, node.awaitEnd(NodeUnderTest.WAIT_TIMEOUT), node.output());
    }
  }

  private static void allow(int files, ServerProcess node) throws Exception {
    String limit = "--nofile=" + files + ":";
    int code = new ProcessBuilder("prlimit", limit, "--pid=" + node.pid()).start().waitFor();
    assertEquals(0, code, limit);
  }

  private static NodePlace place() {
    NodePlace place = NodePlace.onLoopback("n1");
    return new NodePlace(
        place.node(),
        place.host(),
        place.httpPort(),
        place.raftPort(),
        List.of("sh", "-c", "ulimit -n " + FILES + " && exec \"$@\"", "sh"));
  }

  /// Uses a new connection, because existing ones are still served.
  private static boolean isServed(NodePlace place) {
    try (Socket client = new Socket()) {
      client.connect(new InetSocketAddress(place.host(), place.httpPort()), 2_000);
      client.setSoTimeout(2_000);
      String request = "GET /health/live HTTP/1.1\r\nHost: " + place.host() + "\r\n\r\n";
      client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return client.getInputStream().read() >= 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static void flood(NodePlace place) throws IOException {
    List<Socket> clients = new ArrayList<>();
    try {
      for (int i = 0; i < FILES + 50; i++) {
        Socket client = new Socket();
        clients.add(client);
        client.connect(new InetSocketAddress(place.host(), place.httpPort()), 20_000);
      }
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }
}
