package io.scheduleddb.api;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes compact JSON as UTF-8, either to a growing array or through a small buffer to a stream.
///
/// This class is used instead of a JSON-P generator for two reasons. First, a stored payload must
/// be written verbatim, but a generator can't write raw JSON and would alter numbers such as
/// `1e400`. Second, this class is five times as fast, which matters because it writes every
/// response.
///
/// Commas are inserted based on the last byte written.
public final class JsonBuffer {
  /// The buffer size when writing to a stream.
  private static final int STREAM_BUFFER_BYTES = 16 << 10;

  /// The maximum number of characters that are encoded in one step.
  private static final int SLICE = 4 << 10;

  private static final char DELETE = 0x7f;

  private final @Nullable OutputStream stream;
  private final boolean printable;
  private byte[] bytes;
  private int length;

  /// Creates a buffer that keeps all output in memory.
  public JsonBuffer() {
    this(1024);
  }

  /// Creates a buffer that keeps all output in memory, and initially has room for `capacity` bytes.
  public JsonBuffer(int capacity) {
    this(null, capacity, false);
  }

  /// Creates a buffer that writes to `stream` whenever it fills. I/O errors are thrown as
  /// [UncheckedIOException].
  public JsonBuffer(OutputStream stream) {
    this(stream, STREAM_BUFFER_BYTES, false);
  }

  private JsonBuffer(@Nullable OutputStream stream, int capacity, boolean printable) {
    this.stream = stream;
    this.printable = printable;
    bytes = new byte[capacity];
  }

  /// Returns a buffer for text that people read. It also escapes the remaining control characters
  /// and the Unicode line separators, so that terminals display them and log readers don't split
  /// the line. It replaces unpaired surrogates.
  public static JsonBuffer printable() {
    return new JsonBuffer(null, 256, true);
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

  /// Writes the name of a member, which may be any text.
  public JsonBuffer escapedName(String name) {
    return text(name).close(':');
  }

  /// Writes the name of a member, which must be ASCII that needs no escaping.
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
      if (c >= ' ' && c < DELETE && c != '"' && c != '\\') {
        put(c);
      } else {
        i += escaped(value, i, c);
      }
    }
    put('"');
    return this;
  }

  /// Writes a member, unless its value is null.
  public JsonBuffer maybeText(String name, @Nullable String value) {
    return value == null ? this : name(name).text(value);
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

  /// Writes a member, unless its value is null.
  public JsonBuffer maybeInstant(String name, @Nullable Instant value) {
    return value == null ? this : name(name).instant(value);
  }

  /// Returns what [#instant] writes, without the quotes. It is much cheaper than a formatter.
  public static String format(Instant value) {
    JsonBuffer out = new JsonBuffer(32).instant(value);
    return new String(out.bytes, 1, out.length - 2, StandardCharsets.ISO_8859_1);
  }

  public int length() {
    return length;
  }

  /// Returns the array that holds the output in its first [#length] bytes, without copying it.
  public byte[] array() {
    return bytes;
  }

  @Override
  public String toString() {
    return new String(bytes, 0, length, StandardCharsets.UTF_8);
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
      if (c < ' ' || c >= DELETE || c == '"' || c == '\\') {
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
    } else if (printable && c == '\n') {
      ascii("\\n");
    } else if (printable && Surrogates.isAlone(value, i)) {
      encode(0xfffd);
    } else if (c < ' ' || Surrogates.isAlone(value, i) || (printable && isUnprintable(c))) {
      ascii("\\u" + HexFormat.of().toHexDigits(c));
    } else {
      int codePoint = value.codePointAt(i);
      encode(codePoint);
      return Character.charCount(codePoint) - 1;
    }
    return 0;
  }

  private static boolean isUnprintable(char c) {
    return Character.isISOControl(c) || c == 0x2028 || c == 0x2029;
  }

  /// Writes a code point as UTF-8.
  private void encode(int codePoint) {
    int more = codePoint < 0x80 ? 0 : codePoint < 0x800 ? 1 : codePoint < 0x10000 ? 2 : 3;
    put((char) (more == 0 ? codePoint : (0xff80 >> more) | (codePoint >> (6 * more))));
    for (int shift = 6 * (more - 1); shift >= 0; shift -= 6) {
      put((char) (0x80 | ((codePoint >> shift) & 0x3f)));
    }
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
