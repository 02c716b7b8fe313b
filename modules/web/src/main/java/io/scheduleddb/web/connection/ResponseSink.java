package io.scheduleddb.web.connection;

import io.helidon.common.buffers.BufferData;
import io.helidon.common.buffers.DataWriter;
import org.jspecify.annotations.Nullable;

/// Sends responses in small pieces, so that a client that stops reading is detected. Removes
/// chunked encoding for HTTP/1.0 clients.
final class ResponseSink implements DataWriter {
  private final DataWriter socket;
  private final TransferPace pace;
  private @Nullable Http10Response http10;

  ResponseSink(DataWriter socket, TransferPace pace) {
    this.socket = socket;
    this.pace = pace;
  }

  /// Resets the state for a new request.
  ///
  /// @param legacy whether the client uses HTTP/1.0
  void restart(boolean legacy) {
    pace.restart();
    http10 = legacy ? new Http10Response() : null;
  }

  /// Returns whether the last response requires the connection to close.
  boolean isEnded() {
    return http10 != null && http10.endsConnection();
  }

  boolean isStalled(long now) {
    return pace.isStalled(now);
  }

  @Override
  public void write(BufferData... buffers) {
    write(BufferData.create(buffers));
  }

  @Override
  public void write(BufferData buffer) {
    BufferData left = http10 == null ? buffer : BufferData.create(http10.withoutChunks(buffer));
    while (left.available() > TransferPace.PIECE) {
      byte[] piece = new byte[TransferPace.PIECE];
      left.read(piece);
      send(BufferData.create(piece));
    }
    if (left.available() > 0) {
      send(left);
    }
  }

  private void send(BufferData piece) {
    int count = piece.available();
    pace.waits(System.nanoTime());
    try {
      socket.writeNow(piece);
    } finally {
      pace.moved(count, System.nanoTime());
    }
  }

  @Override
  public void writeNow(BufferData... buffers) {
    write(buffers);
  }

  @Override
  public void writeNow(BufferData buffer) {
    write(buffer);
  }
}
