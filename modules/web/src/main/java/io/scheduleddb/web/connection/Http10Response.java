package io.scheduleddb.web.connection;

import io.helidon.common.buffers.BufferData;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Removes chunked encoding from a response, because HTTP/1.0 doesn't support it. The end of such a
/// response is marked by closing the connection instead.
final class Http10Response {
  private static final Pattern CHUNKED =
      Pattern.compile("(?im)^transfer-encoding:\\s*chunked\\r\\n");
  private static final Pattern CONNECTION = Pattern.compile("(?im)^connection:.*\\r\\n");

  private enum Part {
    HEAD,
    /// The body of a response that isn't chunked.
    BODY,
    SIZE,
    CHUNK,
    /// The line break after a chunk.
    CHUNK_END,
    /// Everything after the last chunk.
    END
  }

  private Part part = Part.HEAD;
  private long left;

  /// Returns whether the connection must be closed to mark the end of the response.
  boolean endsConnection() {
    return part != Part.HEAD && part != Part.BODY;
  }

  /// Returns the bytes of `buffer` to send. Helidon always writes a head in one buffer.
  byte[] withoutChunks(BufferData buffer) {
    byte[] bytes = new byte[buffer.available()];
    buffer.read(bytes);
    int from = 0;
    ByteArrayOutputStream out = new ByteArrayOutputStream(bytes.length);
    if (part == Part.HEAD) {
      from = Math.max(Http10Request.end(bytes), 0);
      String head = new String(bytes, 0, from, StandardCharsets.ISO_8859_1);
      part = CHUNKED.matcher(head).find() ? Part.SIZE : Part.BODY;
      if (part == Part.BODY) {
        return bytes;
      }
      String plain = CONNECTION.matcher(CHUNKED.matcher(head).replaceAll("")).replaceAll("");
      String closing = plain.substring(0, plain.length() - 2) + "Connection: close\r\n\r\n";
      out.writeBytes(closing.getBytes(StandardCharsets.ISO_8859_1));
    }
    if (part == Part.BODY) {
      return bytes;
    }
    for (int i = from; i < bytes.length; ) {
      i = next(bytes, i, out);
    }
    return out.toByteArray();
  }

  /// Consumes the byte at `i`, or the available bytes of a chunk, and returns the next index.
  private int next(byte[] bytes, int i, ByteArrayOutputStream out) {
    return switch (part) {
      case SIZE -> {
        int digit = Character.digit(bytes[i], 16);
        if (digit >= 0) {
          left = 16 * left + digit;
        } else if (bytes[i] == '\n') {
          part = left == 0 ? Part.END : Part.CHUNK;
        }
        yield i + 1;
      }
      case CHUNK -> {
        int count = (int) Math.min(left, bytes.length - i);
        out.write(bytes, i, count);
        left -= count;
        if (left == 0) {
          part = Part.CHUNK_END;
        }
        yield i + count;
      }
      case CHUNK_END -> {
        if (bytes[i] == '\n') {
          part = Part.SIZE;
        }
        yield i + 1;
      }
      case HEAD, BODY, END -> bytes.length;
    };
  }
}
