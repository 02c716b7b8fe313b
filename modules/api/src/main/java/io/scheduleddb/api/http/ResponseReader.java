package io.scheduleddb.api.http;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;

/// A buffered reader of the responses on one connection. Not thread-safe.
public final class ResponseReader {
  /// The limit on the total size of a response's header lines, chunk size lines and trailer lines.
  private static final int MAX_LINE_BYTES_PER_RESPONSE = 1 << 20;

  private final InputStream in;
  private final byte[] buffer = new byte[4096];
  private int position;
  private int end;
  private boolean responded;
  private int count;

  public ResponseReader(InputStream in) {
    this.in = in;
  }

  /// Prepares for the next response.
  public void begin() {
    responded = false;
    count = 0;
  }

  /// Returns whether any byte has arrived since [#begin].
  public boolean hasResponse() {
    return responded;
  }

  /// Returns the number of bytes read as lines since [#begin].
  int count() {
    return count;
  }

  /// Returns whether the buffer has no unread bytes.
  public boolean isEmpty() {
    return position == end;
  }

  /// Returns the next byte without consuming it, or -1 at the end of the stream.
  public int peek() throws IOException {
    return isEmpty() && !fill() ? -1 : Byte.toUnsignedInt(buffer[position]);
  }

  /// Reads at least one byte of a body, or returns -1 at the end of the stream.
  int read(byte[] bytes, int offset, int length) throws IOException {
    if (isEmpty() && length > buffer.length) {
      return in.read(bytes, offset, length);
    }
    if (isEmpty() && !fill()) {
      return -1;
    }
    int read = Math.min(length, end - position);
    System.arraycopy(buffer, position, bytes, offset, read);
    position += read;
    return read;
  }

  /// Reads a line and returns it without its CRLF or LF. A line that is longer than `limit` bytes
  /// may be truncated, but never to fewer than `limit` bytes.
  ///
  /// @throws EOFException if the connection ends first
  /// @throws ProtocolException if the response's lines together exceed
  ///   [#MAX_LINE_BYTES_PER_RESPONSE]
  String line(int limit) throws IOException {
    String line = "";
    while (true) {
      if (isEmpty() && !fill()) {
        throw new EOFException();
      }
      int start = position;
      while (position < end && buffer[position] != '\n') {
        position++;
      }
      count += position - start + 1;
      if (count > MAX_LINE_BYTES_PER_RESPONSE) {
        throw new ProtocolException("the response's header is too long");
      }
      boolean ends = position < end;
      int length = position - start;
      if (ends && length > 0 && buffer[position - 1] == '\r') {
        length--;
      }
      if (line.length() < limit) {
        String piece = new String(buffer, start, length, StandardCharsets.ISO_8859_1);
        line = line.isEmpty() ? piece : line + piece;
      }
      if (ends) {
        position++;
        return length == 0 && line.endsWith("\r") ? line.substring(0, line.length() - 1) : line;
      }
    }
  }

  private boolean fill() throws IOException {
    position = 0;
    end = 0;
    int read = in.read(buffer, 0, buffer.length);
    if (read < 0) {
      return false;
    }
    end = read;
    responded = true;
    return true;
  }
}
