package io.scheduleddb.web.json;

import io.helidon.webserver.http.ServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes compact JSON as UTF-8, either to a growing array or through a small buffer to a stream.
///
/// This class is used instead of a JSON-P generator for two reasons. First, a stored payload must
/// be written verbatim, but a generator can't write raw JSON and would alter numbers such as
/// `1e400`. Second, this class is five times as fast, which matters because it writes every
/// response.
///
/// Names must be ASCII that needs no escaping. Commas are inserted based on the last byte written.
public final class JsonBuffer {
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

  /// The buffer size when writing to a stream.
  private static final int STREAM_BUFFER_BYTES = 16 << 10;

  /// The maximum number of characters that are encoded in one step.
  private static final int SLICE = 4 << 10;

  private final @Nullable OutputStream stream;
  private byte[] bytes;
  private int length;

  /// Creates a buffer that keeps all output in memory.
  public JsonBuffer() {
    stream = null;
    bytes = new byte[1024];
  }

  /// Creates a buffer that writes to `stream` whenever it fills. I/O errors are thrown as
  /// [UncheckedIOException].
  public JsonBuffer(OutputStream stream) {
    this.stream = stream;
    bytes = new byte[STREAM_BUFFER_BYTES];
  }

  public JsonBuffer open(char bracket) {
    separate();
    put(bracket);
    return this;
  }

  public JsonBuffer close(char bracket) {
    put(bracket);
    return this;
  }

  public JsonBuffer name(String name) {
    separate();
    put('"');
    ascii(name);
    put('"');
    put(':');
    return this;
  }

  public JsonBuffer text(String value) {
    separate();
    put('"');
    for (int i = value.length() <= SLICE ? plain(value) : 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c >= ' ' && c < 0x80 && c != '"' && c != '\\') {
        put(c);
      } else {
        i += escaped(value, i, c);
      }
    }
    put('"');
    return this;
  }

  public JsonBuffer number(long value) {
    separate();
    ascii(Long.toString(value));
    return this;
  }

  public JsonBuffer number(double value) {
    separate();
    boolean isInteger = value == Math.rint(value) && Math.abs(value) < 1e15;
    ascii(isInteger ? Long.toString((long) value) : Double.toString(value));
    return this;
  }

  public JsonBuffer bool(boolean value) {
    separate();
    ascii(value ? "true" : "false");
    return this;
  }

  /// Writes JSON text verbatim.
  public JsonBuffer raw(String json) {
    separate();
    if (stream == null) {
      return bytes(json.getBytes(StandardCharsets.UTF_8));
    }
    for (int from = 0; from < json.length(); ) {
      int to = Math.min(json.length(), from + SLICE);
      to -= to < json.length() && Character.isHighSurrogate(json.charAt(to - 1)) ? 1 : 0;
      bytes(json.substring(from, to).getBytes(StandardCharsets.UTF_8));
      from = to;
    }
    return this;
  }

  /// Writes bytes verbatim.
  public JsonBuffer bytes(byte[] content) {
    ensureCapacity(content.length);
    System.arraycopy(content, 0, bytes, length, content.length);
    length += content.length;
    return this;
  }

  /// Ends a response with a newline, so that a shell prompt starts on its own line.
  public JsonBuffer endLine() {
    put('\n');
    return this;
  }

  /// Writes an instant as RFC 3339 in UTC, with milliseconds.
  public JsonBuffer instant(Instant value) {
    separate();
    put('"');
    LocalDateTime time =
        LocalDateTime.ofEpochSecond(value.getEpochSecond(), value.getNano(), ZoneOffset.UTC);
    digits(time.getYear(), 4, '-');
    digits(time.getMonthValue(), 2, '-');
    digits(time.getDayOfMonth(), 2, 'T');
    digits(time.getHour(), 2, ':');
    digits(time.getMinute(), 2, ':');
    digits(time.getSecond(), 2, '.');
    digits(time.getNano() / 1_000_000, 3, 'Z');
    put('"');
    return this;
  }

  public int length() {
    return length;
  }

  public void sendTo(ServerResponse response) {
    response.send(bytes, 0, length);
  }

  public byte[] toBytes() {
    return Arrays.copyOf(bytes, length);
  }

  private void separate() {
    byte last = length == 0 ? (byte) '{' : bytes[length - 1];
    if (last != '{' && last != '[' && last != ':') {
      put(',');
    }
  }

  /// Writes the longest prefix of `value` that is ASCII and needs no escaping, and returns the
  /// length of that prefix. Usually the prefix is the whole string.
  private int plain(String value) {
    ensureCapacity(value.length());
    byte[] into = bytes;
    int from = length;
    int i = 0;
    for (; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c < ' ' || c >= 0x80 || c == '"' || c == '\\') {
        break;
      }
      into[from + i] = (byte) c;
    }
    length += i;
    return i;
  }

  private void digits(int value, int width, char after) {
    ensureCapacity(width + 1);
    for (int i = width - 1, rest = value; i >= 0; i--, rest /= 10) {
      bytes[length + i] = (byte) ('0' + rest % 10);
    }
    length += width;
    put(after);
  }

  /// Escapes or encodes the character at `i`, and returns the number of additional characters
  /// consumed.
  private int escaped(String value, int i, char c) {
    if (c == '"' || c == '\\') {
      put('\\');
      put(c);
    } else if (c < ' ' || Surrogates.isAlone(value, i)) {
      ascii("\\u");
      for (int shift = 12; shift >= 0; shift -= 4) {
        put((char) HEX[(c >> shift) & 15]);
      }
    } else {
      int width = Character.isHighSurrogate(c) ? 2 : 1;
      for (byte b : value.substring(i, i + width).getBytes(StandardCharsets.UTF_8)) {
        put((char) (b & 0xff));
      }
      return width - 1;
    }
    return 0;
  }

  private void ascii(String text) {
    int size = text.length();
    ensureCapacity(size);
    byte[] into = bytes;
    int from = length;
    for (int i = 0; i < size; i++) {
      into[from + i] = (byte) text.charAt(i);
    }
    length += size;
  }

  private void put(char c) {
    ensureCapacity(1);
    bytes[length++] = (byte) c;
  }

  /// Writes the buffered bytes to the stream.
  public void flush() {
    drain(0);
  }

  /// Writes all but the last `kept` bytes to the stream. [#separate] needs the last byte.
  private void drain(int kept) {
    int passed = Math.max(0, length - kept);
    try {
      Objects.requireNonNull(stream).write(bytes, 0, passed);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    System.arraycopy(bytes, passed, bytes, 0, length - passed);
    length -= passed;
  }

  private void ensureCapacity(int more) {
    if (stream != null && bytes.length - length < more) {
      drain(1);
    }
    if (bytes.length - length < more) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more));
    }
  }
}
