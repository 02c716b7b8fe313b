package io.scheduleddb.web.json;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Decodes text that starts with a byte-order mark. Windows editors, PowerShell and Excel write
/// such text.
public final class ByteOrderMark {
  private ByteOrderMark() {}

  /// Converts `text` to UTF-8 and removes the mark. Text without a mark is returned unchanged.
  public static byte[] toUtf8(byte[] text) {
    if (text.length == 0 || text[0] >= 0) {
      // Fast path: nearly all requests start with an ASCII character.
      return text;
    }
    if (begins(text, 0xef, 0xbb, 0xbf)) {
      return Arrays.copyOfRange(text, 3, text.length);
    }
    if (begins(text, 0xff, 0xfe) || begins(text, 0xfe, 0xff)) {
      return new String(text, StandardCharsets.UTF_16).getBytes(StandardCharsets.UTF_8);
    }
    return text;
  }

  /// Converts a stream to UTF-8 and removes the mark.
  public static InputStream toUtf8(InputStream text) throws IOException {
    byte[] mark = text.readNBytes(3);
    if (begins(mark, 0xef, 0xbb, 0xbf)) {
      return text;
    }
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(mark), text);
    boolean wide = begins(mark, 0xff, 0xfe) || begins(mark, 0xfe, 0xff);
    return wide ? new Encoded(new InputStreamReader(whole, StandardCharsets.UTF_16)) : whole;
  }

  /// Encodes a reader's characters as UTF-8.
  private static final class Encoded extends InputStream {
    private final Reader text;
    private final char[] piece = new char[4096];
    private ByteBuffer ready = ByteBuffer.allocate(0);

    Encoded(Reader text) {
      this.text = text;
    }

    @Override
    public int read() throws IOException {
      return isReady() ? ready.get() & 0xff : -1;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
      if (!isReady()) {
        return -1;
      }
      int count = Math.min(length, ready.remaining());
      ready.get(bytes, from, count);
      return count;
    }

    private boolean isReady() throws IOException {
      if (ready.hasRemaining()) {
        return true;
      }
      // Leave room for the second half of a surrogate pair.
      int count = text.read(piece, 0, piece.length - 1);
      if (count > 0 && Character.isHighSurrogate(piece[count - 1])) {
        count += Math.max(0, text.read(piece, count, 1));
      }
      ready = StandardCharsets.UTF_8.encode(CharBuffer.wrap(piece, 0, Math.max(0, count)));
      return ready.hasRemaining();
    }
  }

  private static boolean begins(byte[] text, int... mark) {
    boolean same = text.length >= mark.length;
    for (int i = 0; same && i < mark.length; i++) {
      same = (text[i] & 0xff) == mark[i];
    }
    return same;
  }
}
