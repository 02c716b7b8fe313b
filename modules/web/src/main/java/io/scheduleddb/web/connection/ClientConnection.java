package io.scheduleddb.web.connection;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.io.UncheckedIOException;
import java.time.Duration;

/// A connection of a client. Helidon's HTTP/1.1 serves it; what goes in and out passes through
/// here, for what Helidon doesn't do:
///
/// - A client that stands still is cut off ([StallWatch]).
/// - HTTP/1.0 is answered ([Http10Request], [Http10Response]). It is what nginx speaks to its
///   upstreams unless told otherwise, and the checks of many load balancers.
/// - Blank lines before a request are skipped (RFC 9112, 2.2).
/// - The connection is closed after a response with `Connection: close`; Helidon 4.5 would wait for
///   the next request.
public final class ClientConnection implements ServerConnection, InterruptableTask<Void> {
  private static final System.Logger LOG = System.getLogger(ClientConnection.class.getName());

  /// The one that the current thread serves.
  private static final ThreadLocal<ClientConnection> CURRENT = new ThreadLocal<>();

  private final ConnectionContext socket;
  private final StallWatch stalls;
  private final ConnectionDrain drain;
  private final RequestSource source;
  private final ResponseSink sink;
  private final DataReader reader;
  private final ServerConnection http1;

  ClientConnection(
      ConnectionContext socket,
      ServerConnectionSelector selector,
      Http1Config limits,
      StallWatch stalls,
      ConnectionDrain drain) {
    this.socket = socket;
    this.stalls = stalls;
    this.drain = drain;
    sink = new ResponseSink(socket.dataWriter(), stalls.pace());
    source = new RequestSource(socket.dataReader(), stalls.pace(), sink, limits, this::isAtStart);
    reader = DataReader.create(source);
    http1 = selector.connection(new ConnectionContextWrapper(socket, reader, sink));
  }

  /// Whether the next byte that Helidon asks for is the first of a request: it may be interrupted
  /// only while it waits for a first line, and nothing of that has come.
  private boolean isAtStart() {
    return canInterrupt() && reader.available() == 0;
  }

  /// The request of the current thread is answered, and its body read: skips blank lines that some
  /// clients send after a body, and that came with it.
  public static void answered() {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      connection.skipBlankLines();
    }
  }

  /// Returns whether the current thread's connection may stay open after its next response, which
  /// it may not during shutdown ([ConnectionDrain]).
  public static boolean keepAlive() {
    ClientConnection connection = CURRENT.get();
    return connection == null || connection.drain.keepAlive(connection);
  }

  /// Closes the current thread's connection once its response is complete. Helidon writes the final
  /// chunk only after the handler has returned, so the handler must not close it by throwing.
  public static void closeAfterResponse() {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      connection.close(false);
    }
  }

  private void skipBlankLines() {
    while (reader.available() > 1 && reader.startsWithNewLine()) {
      reader.skip(2);
    }
  }

  @Override
  public void handle(Limit limit) throws InterruptedException {
    CURRENT.set(this);
    stalls.add(this);
    try {
      http1.handle(limit);
    } finally {
      stalls.remove(this);
      drain.closed(this);
      CURRENT.remove();
    }
  }

  /// Closes the socket when the client stands still; whoever waits for it gets an exception.
  void endIfStalled(long now) {
    if (source.isStalled(now) || sink.isStalled(now)) {
      socket.log(LOG, System.Logger.Level.DEBUG, "cut off a client that stands still");
      try {
        socket.serverSocket().close();
      } catch (UncheckedIOException e) {
        // The client was faster.
      }
    }
  }

  @Override
  public boolean canInterrupt() {
    return http1 instanceof InterruptableTask<?> task && task.canInterrupt();
  }

  @Override
  public Duration idleTime() {
    return http1.idleTime();
  }

  @Override
  public void close(boolean interrupt) {
    http1.close(interrupt);
  }
}
