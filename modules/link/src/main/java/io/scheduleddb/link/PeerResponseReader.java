package io.scheduleddb.link;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;

/// Reads the HTTP/1.1 responses of one connection. Nodes send a `Content-Length`, but a proxy
/// between them may choose another framing. Not thread-safe.
final class PeerResponseReader {
  private static final int MAX_LINE_BYTES = 8192;
  private static final int MAX_HEADERS = 100;
  private static final String VERSION = "HTTP/1.";

  private final InputStream in;
  private final byte[] buffer = new byte[MAX_LINE_BYTES];
  private int position;
  private int end;
  private boolean keepsAlive;

  PeerResponseReader(InputStream in) {
    this.in = in;
  }

  /// Reads a response whose body has at most `limit` bytes.
  PeerResponse read(int limit) throws IOException {
    int status = status();
    String contentType = "";
    int length = status == 204 ? 0 : -1;
    boolean isChunked = false;
    for (int count = 0; ; count++) {
      String header = line();
      if (header.isEmpty()) {
        break;
      } else if (count == MAX_HEADERS) {
        throw new ProtocolException("more than " + MAX_HEADERS + " headers");
      } else if (startsWith(header, "Content-Length:")) {
        length = size(value(header), 10, limit);
      } else if (startsWith(header, "Content-Type:")) {
        contentType = value(header);
      } else if (startsWith(header, "Transfer-Encoding:")) {
        isChunked = true;
      } else if (startsWith(header, "Connection:")) {
        keepsAlive &= !value(header).equalsIgnoreCase("close");
      }
    }
    byte[] body = isChunked ? chunks(limit) : length >= 0 ? bytes(length) : remainder(limit);
    return new PeerResponse(status, contentType, body);
  }

  /// Returns whether another request may follow the last response.
  boolean isReusable() {
    return keepsAlive && position == end;
  }

  private int status() throws IOException {
    fill();
    // A TLS alert has no line break, so look at the first byte before waiting for one.
    String line = buffer[position] == 'H' ? line() : "";
    if (!line.startsWith(VERSION) || line.length() < 12) {
      throw new ProtocolException("invalid status line");
    }
    keepsAlive = line.charAt(VERSION.length()) == '1';
    return size(line.substring(9, 12), 10, 999);
  }

  private byte[] chunks(int limit) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (int size; (size = size(line().split(";", 2)[0], 16, limit - body.size())) > 0; ) {
      body.writeBytes(bytes(size));
      if (!line().isEmpty()) {
        throw new ProtocolException("a chunk is longer than its size");
      }
    }
    keepsAlive &= line().isEmpty(); // Trailers stay unread.
    return body.toByteArray();
  }

  private byte[] remainder(int limit) throws IOException {
    keepsAlive = false;
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    body.writeBytes(bytes(end - position));
    body.writeBytes(in.readNBytes(Math.max(0, limit + 1 - body.size())));
    if (body.size() > limit) {
      throw new ProtocolException("the body has more than " + limit + " bytes");
    }
    return body.toByteArray();
  }

  private byte[] bytes(int count) throws IOException {
    byte[] bytes = new byte[count];
    int buffered = Math.min(count, end - position);
    System.arraycopy(buffer, position, bytes, 0, buffered);
    position += buffered;
    if (in.readNBytes(bytes, buffered, count - buffered) < count - buffered) {
      throw new EOFException("the connection was closed");
    }
    return bytes;
  }

  private String line() throws IOException {
    for (int length = 0; ; length++) {
      if (position + length == end) {
        readMore();
      }
      if (buffer[position + length] == '\n') {
        String line = new String(buffer, position, length, StandardCharsets.ISO_8859_1);
        position += length + 1;
        return line.stripTrailing();
      }
    }
  }

  private void fill() throws IOException {
    if (position == end) {
      readMore();
    }
  }

  /// Moves the unread bytes to the front of the buffer, and appends at least one.
  private void readMore() throws IOException {
    System.arraycopy(buffer, position, buffer, 0, end - position);
    end -= position;
    position = 0;
    if (end == buffer.length) {
      throw new ProtocolException("a line has more than " + MAX_LINE_BYTES + " bytes");
    }
    int count = in.read(buffer, end, buffer.length - end);
    if (count < 0) {
      throw new EOFException("the connection was closed");
    }
    end += count;
  }

  private static boolean startsWith(String header, String name) {
    return header.regionMatches(true, 0, name, 0, name.length());
  }

  private static String value(String header) {
    return header.substring(header.indexOf(':') + 1).strip();
  }

  private static int size(String text, int radix, int limit) throws ProtocolException {
    try {
      int size = Integer.parseInt(text.strip(), radix);
      if (size >= 0 && size <= limit) {
        return size;
      }
    } catch (NumberFormatException _) {
      // Reported below, like a number that is out of range.
    }
    throw new ProtocolException("a number in the response isn't between 0 and " + limit);
  }
}
