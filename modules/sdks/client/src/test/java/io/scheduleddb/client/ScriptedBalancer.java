package io.scheduleddb.client;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;

/** A TCP load balancer that gives each connection to the next node, and the rest to the last. */
final class ScriptedBalancer implements AutoCloseable {
  private final ServerSocket listener;
  private final List<ScriptedNode> order;

  ScriptedBalancer(ScriptedNode... order) throws IOException {
    listener = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
    this.order = List.of(order);
    Thread.ofVirtual().start(this::listen);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  private void listen() {
    try {
      for (int next = 0; ; next = Math.min(next + 1, order.size() - 1)) {
        Socket client = listener.accept();
        int port = URI.create(order.get(next).url()).getPort();
        Socket node = new Socket(InetAddress.getLoopbackAddress(), port);
        Thread.ofVirtual().start(() -> copy(client, node));
        Thread.ofVirtual().start(() -> copy(node, client));
      }
    } catch (IOException e) {
      // The listener was closed.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException e) {
      // One side disconnected.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
