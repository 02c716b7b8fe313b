package io.scheduleddb.web;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/// Exchanges raw bytes with a local server.
final class RawHttp {
  private RawHttp() {}

  /// Opens a connection with a read timeout of 20 s.
  static Socket connect(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(20_000);
    return socket;
  }

  static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
  }

  /// Sends `text` verbatim and returns everything that arrives until the server closes the
  /// connection.
  static String exchange(int port, String text) throws IOException {
    try (Socket socket = connect(port)) {
      send(socket, text);
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// Reads the head of a response.
  static String head(Socket socket) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n") < 0) {
      int next = socket.getInputStream().read();
      if (next < 0) {
        throw new IOException("the reply ends early: " + head);
      }
      head.append((char) next);
    }
    return head.toString();
  }
}
