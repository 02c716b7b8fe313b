package io.scheduleddb.api;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Decodes text that starts with a byte-order mark. Windows editors, PowerShell and Excel write
/// such text.
public final class ByteOrderMark {
  /// The length of the mark in UTF-8.
  public static final int UTF_8_BYTES = 3;

  private ByteOrderMark() {}

  /// Returns the encoding that the mark at the start of `text` names, or null if there is no mark.
  /// UTF-16's decoder removes the mark, but UTF-8's doesn't.
  public static @Nullable Charset charset(byte[] text) {
    if (begins(text, 0xef, 0xbb, 0xbf)) {
      return StandardCharsets.UTF_8;
    }
    return begins(text, 0xff, 0xfe) || begins(text, 0xfe, 0xff) ? StandardCharsets.UTF_16 : null;
  }

  /// Removes the mark from decoded text.
  public static String strip(String text) {
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /// Converts `text` to UTF-8 and removes the mark. Text without a mark is returned unchanged.
  public static byte[] toUtf8(byte[] text) {
    Charset charset = text.length == 0 || text[0] >= 0 ? null : charset(text);
    if (charset == null) {
      return text;
    }
    return charset.equals(StandardCharsets.UTF_8)
        ? Arrays.copyOfRange(text, UTF_8_BYTES, text.length)
        : new String(text, charset).getBytes(StandardCharsets.UTF_8);
  }

  /// Converts a stream to UTF-8 and removes the mark.
  public static InputStream toUtf8(InputStream text) throws IOException {
    byte[] mark = text.readNBytes(UTF_8_BYTES);
    Charset charset = charset(mark);
    if (StandardCharsets.UTF_8.equals(charset)) {
      return text;
    }
    InputStream whole = new SequenceInputStream(new ByteArrayInputStream(mark), text);
    return charset == null ? whole : new Encoded(new InputStreamReader(whole, charset));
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
