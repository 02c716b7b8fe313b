package io.scheduleddb.delivery.connection;

import io.scheduleddb.api.http.ResponseReader;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;

/// A connection to a receiver, used for one call at a time. It is built on a [SocketChannel] for
/// two reasons: an interrupt ends any wait on it, which enforces the call's deadline, and a
/// non-blocking read detects whether the peer has closed it.
///
/// Not thread-safe.
public final class OriginConnection implements AutoCloseable {
  private final Origin origin;
  private final SocketChannel channel;
  private final OutputStream out;
  private final ResponseReader reader;
  private final long openedNanos;
  private long idleSinceNanos;

  /// @param socket the plain or TLS socket on top of `channel`
  public OriginConnection(Origin origin, SocketChannel channel, Socket socket, long nowNanos)
      throws IOException {
    this.origin = origin;
    this.openedNanos = nowNanos;
    this.channel = channel;
    this.out = socket.getOutputStream();
    this.reader = new ResponseReader(socket.getInputStream());
  }

  public Origin origin() {
    return origin;
  }

  public ResponseReader reader() {
    return reader;
  }

  /// Writes a whole request in a single write operation.
  public void send(byte[] request) throws IOException {
    reader.begin();
    out.write(request);
    out.flush();
  }

  /// Returns, without blocking, whether the connection is open and has no unexpected data. With
  /// TLS, any record counts as unexpected, since it is usually a `close_notify`.
  public boolean isQuiet() {
    try {
      channel.configureBlocking(false);
      boolean quiet = reader.isEmpty() && channel.read(ByteBuffer.allocate(1)) == 0;
      channel.configureBlocking(true);
      return quiet;
    } catch (IOException e) {
      return false;
    }
  }

  public void idleSince(long nanos) {
    idleSinceNanos = nanos;
  }

  public boolean isIdleFor(Duration limit, long nowNanos) {
    return nowNanos - idleSinceNanos >= limit.toNanos();
  }

  public boolean isOlderThan(Duration limit, long nowNanos) {
    return nowNanos - openedNanos >= limit.toNanos();
  }

  /// Closes the channel immediately, without a TLS `close_notify`, which could block.
  @Override
  public void close() {
    try {
      channel.close();
    } catch (IOException e) {
      // Harmless: the response has been read, and the descriptor is released.
    }
  }
}
