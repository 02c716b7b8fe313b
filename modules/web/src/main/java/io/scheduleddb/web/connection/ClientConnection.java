package io.scheduleddb.web.connection;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import io.scheduleddb.api.log.WaitingClient;
import java.io.UncheckedIOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A client connection. Helidon's HTTP/1.1 implementation serves it, and this wrapper adds the
/// behavior that Helidon lacks:
///
/// - A stalled client is disconnected ([StallWatch]).
/// - The heap that connections take is limited ([ConnectionMemory]).
/// - HTTP/1.0 is supported ([Http10Request], [Http10Response]). nginx uses it for upstream requests
///   by default, as do the health checks of many load balancers.
/// - Blank lines before a request are skipped (RFC 9112, 2.2).
/// - The connection is closed after a response with `Connection: close`; Helidon 4.5 would wait for
///   the next request.
public final class ClientConnection implements ServerConnection, InterruptableTask<Void> {
  private static final System.Logger LOG = System.getLogger(ClientConnection.class.getName());

  /// The connection that the current thread is serving.
  private static final ThreadLocal<ClientConnection> CURRENT = new ThreadLocal<>();

  private final ConnectionContext socket;
  private final StallWatch stalls;
  private final ConnectionDrain drain;
  private final ConnectionMemory.Account memory;
  private final RequestSource source;
  private final ResponseSink sink;
  private final DataReader reader;
  private final ServerConnection http1;
  private long forwardedWrites;

  ClientConnection(
      ConnectionContext socket,
      ServerConnectionSelector selector,
      Http1Config limits,
      StallWatch stalls,
      ConnectionDrain drain,
      ConnectionMemory connectionMemory) {
    this.socket = socket;
    this.stalls = stalls;
    this.drain = drain;
    memory = connectionMemory.account();
    sink = new ResponseSink(socket.dataWriter(), stalls.pace());
    source =
        new RequestSource(
            socket.dataReader(), stalls.pace(), sink, limits, this::isAtStart, memory);
    reader = DataReader.create(source);
    http1 = selector.connection(new ConnectionContextWrapper(socket, reader, sink));
  }

  /// Returns whether the next byte that Helidon reads starts a request. Helidon reports that it can
  /// be interrupted only while it waits for a request line. If the buffer is also empty, no part of
  /// that line has arrived yet.
  private boolean isAtStart() {
    return canInterrupt() && reader.available() == 0;
  }

  /// Returns the connection that the current thread is serving, if any.
  static @Nullable ClientConnection current() {
    return CURRENT.get();
  }

  /// Counts a write that this node forwarded to the leader, and returns the count.
  long countForwardedWrite() {
    return ++forwardedWrites;
  }

  /// Returns whether the client has sent more than the node has read, such as a further request,
  /// which closing the connection would leave without a response.
  boolean hasPipelinedRequest() {
    return reader.available() > 0 || source.hasInput();
  }

  /// Notes that the current thread has sent a response, and skips the buffered blank lines that
  /// some clients send after a body.
  ///
  /// @param bodyRead whether the request's body has been read to its end
  public static void responded(boolean bodyRead) {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      connection.source.handled();
      if (bodyRead) {
        connection.skipBlankLines();
      }
    }
  }

  /// Returns whether the current thread's connection may stay open after its next response. Returns
  /// false during shutdown ([ConnectionDrain]).
  public static boolean keepAlive() {
    ClientConnection connection = CURRENT.get();
    return connection == null || connection.drain.keepAlive(connection);
  }

  /// Closes the current thread's connection once its response is complete. A handler must call this
  /// instead of throwing an exception to close the connection, because Helidon writes the final
  /// chunk only after the handler has returned.
  public static void closeAfterResponse() {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      connection.close(false);
    }
  }

  /// Replaces the estimate of the heap that the current thread's request takes beyond that of an
  /// ordinary one. Call it before a long wait, during which the connection can't be evicted.
  public static void keeps(long extraBytes) {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      connection.memory.setExtra(extraBytes);
    }
  }

  /// Runs `action` on another thread if the current thread's client disconnects before it sends
  /// anything more. Call it after reading the request body.
  public static void onDisconnect(Runnable action) {
    ClientConnection connection = CURRENT.get();
    if (connection != null) {
      var _ =
          connection
              .source
              .readAhead()
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  action.run();
                }
              });
    }
  }

  /// Returns whether the current thread's client has disconnected. Call it after reading the
  /// request body.
  public static boolean isDisconnected() {
    ClientConnection connection = CURRENT.get();
    return connection != null && connection.source.isDisconnected();
  }

  /// Returns the current thread's client, for the threads that work on its request.
  public static WaitingClient waitingClient() {
    ClientConnection connection = CURRENT.get();
    return () -> connection == null ? () -> false : connection.source.watch();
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
      memory.open();
      http1.handle(limit);
    } finally {
      memory.close();
      stalls.remove(this);
      drain.closed(this);
      CURRENT.remove();
    }
  }

  /// Closes the socket if the client has stalled, which makes the blocked read or write throw.
  void endIfStalled(long now) {
    if (source.isStalled(now) || sink.isStalled(now)) {
      socket.log(LOG, System.Logger.Level.DEBUG, "disconnected a stalled client");
      try {
        socket.serverSocket().close();
      } catch (UncheckedIOException e) {
        // The client has already closed it.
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
