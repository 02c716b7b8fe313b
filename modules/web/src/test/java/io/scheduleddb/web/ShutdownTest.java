package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/// Keep-alive connections during shutdown.
final class ShutdownTest {
  private static final String REQUEST = "HEAD /jobs HTTP/1.1\r\nHost: h\r\n\r\n";
  private static final String CLOSE = "Connection: close\r\n";

  private static String ask(Socket socket, String request) throws IOException {
    RawHttp.send(socket, request);
    String head = RawHttp.head(socket);
    assertTrue(head.startsWith("HTTP/1.1 200"), head);
    return head;
  }

  @Test
  void servesOneMoreRequestOnEachConnectionAndThenClosesIt() throws IOException {
    try (RunningServer server = RunningServer.serving();
        Socket first = RawHttp.connect(server.rest.port());
        Socket second = RawHttp.connect(server.rest.port())) {
      assertFalse(ask(first, REQUEST).contains(CLOSE));
      assertFalse(ask(second, REQUEST).contains(CLOSE));

      server.stopping();

      for (Socket socket : new Socket[] {first, second}) {
        assertTrue(ask(socket, REQUEST).contains(CLOSE));
        assertEquals(-1, socket.getInputStream().read());
      }
    }
  }

  @Test
  void aPeerThatDisconnectsDuringItsRequestIsNoInternalError() throws IOException {
    try (RunningServer server = RunningServer.serving();
        Socket peer = RawHttp.connect(server.rest.port())) {
      RawHttp.send(
          peer,
          "POST /cluster/link/places HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer %s\r\n"
                  .formatted(RunningServer.TOKEN)
              + "Content-Type: application/octet-stream\r\nContent-Length: 9\r\n\r\n");
      peer.shutdownOutput();

      assertEquals(-1, peer.getInputStream().read());
    }
  }

  @Test
  void keepsTheConnectionsOfOtherNodes() throws IOException {
    try (RunningServer server = RunningServer.serving();
        Socket peer = RawHttp.connect(server.rest.port())) {
      server.stopping();

      String pulse =
          "POST /cluster/link/pulse HTTP/1.1\r\nHost: h\r\nAuthorization: Bearer %s\r\n"
                  .formatted(RunningServer.TOKEN)
              + "Content-Type: application/octet-stream\r\nContent-Length: 1\r\n\r\na";
      assertFalse(ask(peer, pulse).contains(CLOSE));
    }
  }
}
