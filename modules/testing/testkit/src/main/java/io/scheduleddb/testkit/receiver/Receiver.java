package io.scheduleddb.testkit.receiver;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// An HTTP/1.1 server that records calls. Each path responds as configured, or with 200 by default.
/// The server uses one virtual thread per connection and handles bursts of 10,000 connections.
public final class Receiver implements AutoCloseable {
  private static final int BACKLOG = 4096;

  private final ServerSocket server;
  private final Map<String, Behavior> behaviors = new ConcurrentHashMap<>();
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private final CountDownLatch closed = new CountDownLatch(1);

  /// Opens a receiver on a free port of the loopback address.
  public Receiver() {
    this(InetAddress.getLoopbackAddress());
  }

  /// Opens a receiver on a free port of `address`.
  public Receiver(InetAddress address) {
    try {
      server = new ServerSocket(0, BACKLOG, address);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofVirtual().name("receiver").start(this::accept);
  }

  /// Returns the URL of `path`, which must start with a slash.
  public String url(String path) {
    return "http://"
        + server.getInetAddress().getHostAddress()
        + ":"
        + server.getLocalPort()
        + path;
  }

  /// Sets the behavior for subsequent calls to `path`.
  public Receiver on(String path, Behavior behavior) {
    behaviors.put(path, behavior);
    return this;
  }

  /// Returns all finished calls, in the order in which they ended.
  public List<Received> received() {
    return List.copyOf(received);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket socket = server.accept();
        sockets.add(socket);
        Thread.ofVirtual().name("receiver-connection").start(() -> serve(socket));
      } catch (IOException e) {
        return;
      }
    }
  }

  private void serve(Socket socket) {
    try (socket) {
      socket.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(socket.getInputStream(), 2048);
      OutputStream out = new BufferedOutputStream(socket.getOutputStream(), 512);
      while (respondToNext(in, out)) {}
    } catch (IOException e) {
      // The caller has disconnected. Its requests are already recorded.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      sockets.remove(socket);
    }
  }

  private boolean respondToNext(InputStream in, OutputStream out)
      throws IOException, InterruptedException {
    @Nullable IncomingRequest request = IncomingRequest.read(in);
    if (request == null) {
      return false;
    }
    int status = 0;
    try {
      status = behaviors.getOrDefault(request.path(), OK).respond(out, closed);
    } finally {
      received.add(request.received(status));
    }
    // Record the call before flushing, so that it is already in `received` when the caller gets the
    // response.
    out.flush();
    return status != 0;
  }

  private static final Behavior OK = Behavior.status(200);

  @Override
  public void close() {
    closed.countDown();
    try {
      server.close();
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
